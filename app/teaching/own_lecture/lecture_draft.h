// A playlist that is being edited. It is a plain value, so Undo keeps copies of it. Comments,
// unknown lines and unchanged scenes keep their text. Scenes and steps count from 0.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/playlist_lines.h"
#include "app/teaching/own_lecture/scene_facts.h"

namespace own_lecture {

struct DraftScene {
  lesson::Scene scene{};
  std::shared_ptr<const SceneFacts> facts{};  // never null
  std::string own_file{};       // the absolute path of the user's file; empty for a shipped one
  std::string above{};          // the comments and unknown lines that move with this scene
  lesson::PlaylistLine read{};  // the line that it came from, if any
  // The minutes follow the kept steps at this rate. A weight of 0 means that they were typed.
  std::uint64_t pace_minutes = 0, pace_weight = 0;

  const std::string& title() const { return scene.title.empty() ? facts->title : scene.title; }
};

class LectureDraft {
 public:
  // A missing file is no error here: its scene has a problem. Errors: the text is too large.
  static Result<LectureDraft> read(std::string_view text, const std::string& file);
  // Reads a shipped lecture, without its comments. The copy has no file yet.
  static Result<LectureDraft> copy_of(const std::string& shipped);

  // Files that are not beside the playlist yet have their absolute paths in it.
  std::string text() const;
  const std::string& file() const { return file_; }
  const std::string& title() const { return title_; }
  const std::vector<DraftScene>& scenes() const { return scenes_; }
  // Returns the first line that is not understood, or nullopt.
  std::optional<lesson::PlaylistLine> unknown_line() const;
  // The paths of the user's files that exist, with their pictures and databases.
  std::set<std::string> own_files() const;
  std::uint64_t planned_minutes() const { return planned_; }
  std::uint64_t minutes(bool with_optional = true) const;

  void set_title(std::string_view title);
  void plan_minutes(std::uint64_t minutes);
  // `file` is an absolute path, the name of a shipped lesson, or empty for a title.
  // Errors: the lecture is full, or the file cannot be a scene.
  Status insert(std::size_t place, const std::string& file, std::string_view title = "");
  // Gives the file to the scenes that miss a file of its name. Returns the last of them.
  std::optional<std::size_t> supply(const std::string& path);
  // Gives the scenes that play the lesson `old` its edited version, which may be the same file. The
  // steps that they leave out are found again by their titles. Call it before refresh().
  void follow_lesson(const std::string& old, const std::string& edited);
  // Turns the lines that are not understood into comments.
  void comment_out_unknown();

  // REQUIRES for all of these: the scene exists.
  void remove(std::size_t scene);
  void move(std::size_t scene, std::size_t place);
  void rename(std::size_t scene, std::string_view title);
  // These three change only a slide. An empty `file` removes its picture. Errors: it is no picture.
  void set_text(std::size_t scene, std::string_view text);
  void set_notes(std::size_t scene, std::string_view notes);
  Status set_picture(std::size_t scene, const std::string& file);
  void toggle_optional(std::size_t scene);
  // With 0, the minutes follow the kept steps again.
  void set_minutes(std::size_t scene, std::uint64_t minutes);
  // Errors: it is the only step that is left.
  Status toggle_step(std::size_t scene, std::size_t step);
  void toggle_questions(std::size_t scene, std::size_t step);

  // Reads the files again that have changed, or whose language has.
  void refresh();
  // Makes it the draft of another playlist. The user's files stay where they are.
  void belong_to(const std::string& file);
  // The same, but copies the user's files beside that playlist. It does not write the playlist.
  Status gather_beside(const std::string& file);

 private:
  void find_file(DraftScene& one) const;

  static constexpr std::uint64_t kUsualMinutes = 50;
  std::string file_, title_;
  std::uint64_t planned_ = kUsualMinutes;
  std::vector<lesson::PlaylistLine> head_;  // the lines before the first scene and its comments
  std::vector<DraftScene> scenes_;
  std::string tail_;  // the lines after the last scene
};

}  // namespace own_lecture
