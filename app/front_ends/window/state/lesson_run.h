// The open lesson: the learner's position in it, and the state of the lesson pane.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/state/pages.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {
struct SectionedLesson;
}

namespace ui {

class LessonSliders;

// A lesson that can be opened.
struct LessonEntry {
  std::string path, name, number, title, goal;
  std::uint64_t minutes = 0;
  bool lecture = false;  // a playlist instead of a single lesson
};
// Lists the bundled lessons, translated where possible, followed by the lectures.
std::vector<LessonEntry> lesson_entries(words::Language language);

class LessonRun {
 public:
  // open() reads the lesson and starts its cluster. Call walk().begin() to start the first step.
  // `rules` replaces the model of the file, unless it is 0.
  struct Opened;
  static Result<Opened> open(const std::string& path, std::uint64_t rules = 0);

  lesson::Walkthrough& walk() { return walk_; }
  const lesson::Walkthrough& walk() const { return walk_; }
  // The whole lesson, played once for its pictures. Null if a block fails.
  const presenting::SectionedLesson* sections() const { return sections_.get(); }
  const std::string& path() const { return path_; }
  // Returns a label such as "Lesson 3", if the file has a number.
  std::string number() const;
  // The next lesson in the same folder and chapter, or an empty string.
  const std::string& next_path() const { return next_path_; }

  // Switches to the lesson's text in `language`, and keeps the run. Returns false if there is no
  // such translation.
  bool speak(words::Language language);

  // Set while the lesson's commands are animated. Their outcome stays hidden until the animation
  // ends.
  struct Movement {
    std::size_t parts = 0;   // how many parts of the step to show during the animation
    std::size_t done = 0;    // number of parts played before the animation
    std::size_t made = 0;    // the moves of the task that were made before it
    bool goal = false;       // the goal was reached before the animation
    bool same_step = false;  // the animation continues the step that was already shown
  };
  std::optional<Movement> movement;
  // Returns how many parts of the shown step are visible now.
  std::size_t parts_in_sight() const;
  // Returns true if the outcome of the prediction may be shown. REQUIRES: `predict` belongs to the
  // shown step.
  bool tells_verdict(const lesson::Predict& predict) const;
  // True if the shown step's goal is reached, on the author's run or on the learner's own.
  bool has_reached_goal() const;
  // True if the learner may try again after choosing this option of the open question.
  bool allows_another_try(std::size_t choice) const;
  // Returns true if the last step and its animation are over.
  bool finished() const { return walk_.finished() && !movement; }
  bool focuses_on(std::string_view panel) const;
  // Returns the last page that the shown step points at, unless the class picture shows the same.
  std::optional<Page> focused_page() const;
  // Returns null while the run is not where the lesson left it.
  const lesson::Focus* focus() const { return away || presented ? nullptr : walk_.focus(); }
  bool hides_mistakes() const { return !finished() && walk_.has_hidden(); }

  // Set if the lesson fails, but is true under older rules.
  std::optional<lesson::Outdated> outdated;

  // Returns true if the file has changed since it was read.
  bool changed_on_disk() const;
  void read_again_later();  // ignores the file until it changes again

  // Its author tries it. So the answers are nobody's progress, and no lesson follows.
  void put_on_trial();
  bool is_on_trial() const { return on_trial_; }

  // A lecture shows it to a class, and moves the run. The walk and the pane wait meanwhile.
  bool presented = false;

  // --- The state of the lesson pane.
  std::string error;           // the error of a failed command block, if any
  bool is_edited = false;      // its file has changed while it was open, so its author is here
  bool hint_shown = false;     // this step's hint is shown
  bool figures_shown = false;  // the code and pictures of the steps' walls are unfolded
  bool to_top = true;          // scroll to the top in the next frame
  int to_end = 0;              // frames left for scrolling to the newest part
  std::size_t new_from = 0;    // the first part that is new or was just answered
  std::size_t shown_beat = 0, shown_parts = 0;  // what the pane showed at the last update
  const lesson::Predict* shown_asked = nullptr;
  std::size_t focus_line = 0;  // the file line of the last applied lesson::Focus; 0: none
  float spare = 0;             // unused pane height; negative if the pane scrolls
  bool away = false;           // the run is not where the lesson left it
  bool moves = false;          // time is running automatically
  // The sliders of the steps shown so far; null if those steps have no slider.
  std::shared_ptr<LessonSliders> sliders;

 private:
  LessonRun(std::string path, lesson::Lesson lesson);
  void play_for_pictures();

  std::string path_;
  std::string next_path_;
  bool on_trial_ = false;
  std::uint64_t rules_ = 0;  // as given to open()
  lesson::Walkthrough walk_;
  std::shared_ptr<const presenting::SectionedLesson> sections_;
  std::filesystem::file_time_type written_;
};

struct LessonRun::Opened {
  std::unique_ptr<LessonRun> run;
  session::Session session;
};

}  // namespace ui
