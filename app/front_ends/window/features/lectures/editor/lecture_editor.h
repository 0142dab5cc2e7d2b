// The editor for a lecture of one's own. It is a page of the welcome screen, below "Teach a class".
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/requests.h"
#include "app/front_ends/window/features/lectures/editor/lecture_file.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/teaching/own_lecture/scene_preview.h"

namespace story {
class Document;
}  // namespace story

namespace ui {

class Exporting;
class Files;
class Lecture;
class Playback;
class Storytelling;

// The comments name the members of EditLecture that a request uses. Scenes and steps count from 0.
enum class LectureEdit : std::uint8_t {
  kOpen,    // text: a playlist, or empty for a new lecture. A shipped one is copied
  kResume,  // shows the lecture that the editor has
  kTeach,
  kSlides,
  kPlayRun,      // leaves the editor for a new run, with a bar that leads back
  kOpenInStory,  // likewise, for the chosen scene's slides, or a story of its run
  kHideBar,
  kAddCurrentRun,
  kAskForRun,
  kAskForPicture,
  kAskForSlidePicture,  // the next file becomes the picture of the chosen slide
  kAddTitle,
  kAddLesson,   // text: the name of its file
  kSetTitle,    // text
  kSetPlanned,  // number: minutes
  kCommentOut,
  // These have a scene.
  kChoose,
  kMove,  // number: its new place
  kRemove,
  kRename,    // text
  kSetText,   // text
  kSetNotes,  // text
  kRemovePicture,
  kSetMinutes,  // number; 0: they follow the steps
  kToggleOptional,
  kToggleStep,       // number: the step
  kToggleQuestions,  // number: the step
};

// What the editor's panels remember between frames.
struct LectureView {
  enum class Tab : std::uint8_t { kAdd, kScenes, kSteps };
  Tab tab = Tab::kScenes;  // a narrow window shows one column at a time
  std::string search{};
  std::string origin{};               // the title of the lecture that this one is a copy of
  std::string field{}, typed{};       // the field that has the caret, and its text
  std::optional<std::size_t> step{};  // in the preview
  bool names_scene = false;           // the scene's title takes the caret
  int reveals = 0;                    // for so many frames, the list scrolls to the chosen scene
  struct Drag {
    std::size_t scene = 0;
    float grip = 0;  // how far below the row's top the mouse holds it
    bool lifted = false;
  };
  std::optional<Drag> drag{};
};

class LectureEditor {
 public:
  // The parts of the window that the editor uses. They must outlive it.
  struct Parts {
    UiState& state;
    Files& files;
    Playback& playback;
    Storytelling& story;
    Lecture& lecture;
    Exporting& exporting;
  };
  // `shows_lectures` opens "Teach a class", which the editor then covers.
  explicit LectureEditor(const Parts& parts);

  // Sent when the welcome screen is to show its page of lectures, which the editor belongs to.
  Signal<> lectures_wanted;

  bool is_shown() const { return open_ && parts_.state.welcome_open; }
  // The lecture stays in the editor, also if it is not saved.
  void hide();
  // True while the user is elsewhere, and a bar leads back to the editor.
  bool waits() const;
  // The lesson whose slides Story edits for this lecture, or an empty string.
  const std::string& lesson_in_story() const { return in_story_.path; }
  // True if the edited slides will replace their own file. Otherwise the lecture gets a copy.
  bool edits_in_place() const;
  // Call once per frame. It makes at most one preview, and returns to the editor after Teach.
  void follow();
  bool busy() const;

  // The step of the chosen scene that the preview shows. REQUIRES: there is a scene.
  std::size_t previewed_step() const;

  // Errors appear as a notice.
  void carry_out(const EditLecture& request);
  // Opens a playlist, if there is one among them. Otherwise each file becomes a scene, in the order
  // of their names.
  void take_files(std::vector<std::string> paths);
  // Save, Save as, Undo, Redo or Story. While the editor is shown, they work on its lecture.
  void perform(Action action);
  // Handles the arrow keys and Delete.
  void take_keys();

  LectureFile& file() { return file_; }
  const own_lecture::LectureDraft& draft() const { return file_.now().draft; }
  std::size_t chosen() const { return file_.now().chosen; }
  // Returns null until it is made.
  const own_lecture::ScenePreview* preview_of(const own_lecture::DraftScene& one) const;
  // Returns why the scene cannot be shown, or an empty string.
  std::string problem_of(const own_lecture::DraftScene& one) const;

  LectureView view;

 private:
  void show();
  void open(const std::string& playlist);
  Status dispatch(const EditLecture& request);
  Status edit(const EditLecture& request);
  Status commit(LectureFile::Version next, bool joins = false);
  Status add(const std::string& file, const std::string& title = "");
  Status add_file(std::string path, LectureFile::Version& next);
  Status add_current_run();
  Result<std::string> playlist_to_show();
  Status teach();
  void play_new_run();
  Result<std::string> hold_story();
  // --- scene_in_story.cc
  Status open_in_story();
  void edit_slides(const std::string& path);
  void make_story(const std::string& path);
  Status take_edited_slides();

  bool has_added_run() const;
  void forgive_saved_run();
  const own_lecture::DraftScene* next_without_preview() const;

  Parts parts_;
  LectureFile file_;
  bool open_ = false, waits_ = false;
  bool wants_picture_ = false;  // for the chosen slide
  // The user's run as "Current run" has last added it.
  struct AddedRun {
    std::uint64_t run = 0, work = 0;
    std::string file{};
  };
  AddedRun added_;
  struct InStory {
    std::string path{};
    const story::Document* document = nullptr;  // Story may replace it with another one
  };
  InStory in_story_;
  std::string taught_;    // the playlist that Teach has opened
  std::string typed_in_;  // the field that the last change came from
  std::list<own_lecture::ScenePreview> previews_;
  words::Language language_ = words::Language::kEnglish;  // of the previews
};

// The editor takes all of these files, if it is shown. Anywhere else, the first one is opened.
// REQUIRES: there is one.
void open_dropped_files(Common& app, std::vector<std::string> paths);

}  // namespace ui
