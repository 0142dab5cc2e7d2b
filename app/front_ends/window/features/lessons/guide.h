// Guides the learner through a lesson. It opens the lesson, advances it when a goal is reached,
// returns to it after a detour, and reloads it when its file changes.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/state/lesson_run.h"
#include "app/presenting/for_student/student_picture.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/lesson/word_search.h"

namespace ui {

class Files;
class Look;
class Playback;
struct UiState;

class Guide {
 public:
  // The arguments must outlive this object.
  Guide(session::Session& session, UiState& state, Playback& playback, Files& files, Look& look);

  // Starts the lesson's cluster and its first step. Fails, and changes nothing, if the file is
  // unreadable or is not a valid lesson. `rules` is that of LessonRun::open().
  Status open(const std::string& path, std::uint64_t rules = 0);
  // The same for an author. The user's run waits, and is back when the lesson is closed.
  Status try_out(const std::string& path, std::size_t step);
  LessonRun* lesson();  // null: none is open
  // The bundled lessons. The list is empty until find_lessons() is called.
  const std::vector<LessonEntry>& lessons() const { return lessons_; }
  void find_lessons();
  // These two are read when they are first needed, in the selected language.
  const std::vector<lesson::Chapter>& course();
  const lesson::WordSearch& search();
  void open_course();
  void toggle_course();
  // The picture of the lesson screen, which a puzzle has too.
  presenting::StudentPicture& picture() { return picture_; }
  // Goes from the lesson screen to Watch, or back.
  void toggle_tools();

  // Sets whether steps are animated. By default they jump to their end, which suits screenshots and
  // tests.
  void set_moves(bool moves) { moves_ = moves; }
  bool moves() const { return moves_; }

  // Call once per frame. Checks whether the learner has reached the goal, or has moved the run away
  // from where the lesson left it.
  void follow();
  // Reloads the lesson if its file has changed, and stays at the same step. Returns true if the
  // file had changed.
  bool reload();
  // Switches the lesson and the course to the selected language.
  void speak();

  // Advances to `step`, or as far as possible, without animation. Skips the questions on the way.
  void pass_to(std::size_t step);
  // Like pass_to(), but stops when `there` returns true. `there` is called before each part of a
  // step is played.
  void pass_until(const std::function<bool(const lesson::Walkthrough& walk)>& there);

  // --- The learner's actions. They do nothing if no lesson is open. During an animation, next()
  // jumps to its end.
  void next();
  void back();
  void play_again();
  void next_lesson();
  void return_to_lesson();
  void press(std::size_t move);
  void step_back();
  void toggle_hint();
  void close();
  // Replaces the lesson with its own run, in Step at the event of its block `raft step`.
  void look_inside();
  // Returns why look_inside() does nothing now, or an empty string.
  std::string why_not_inside();
  void answer(std::size_t choice);
  void go_to_step(std::size_t step);

 private:
  void begin(std::unique_ptr<LessonRun> run);
  bool comes_back();
  void go_to_beat(std::size_t beat);
  void expect(const std::string& path);
  // go_on() calls `step` to run the lesson's commands, and then replays the run from position
  // `from` as an animation.
  using Step = std::function<Status(lesson::Walkthrough&)>;
  void go_on(sim::Position from, const Step& step);
  LessonRun::Movement state_before_movement();
  void show_result(const sim::Position& from, const Status& played, LessonRun::Movement before);
  void show_movement(const sim::Position& from, LessonRun::Movement movement);
  void arrive();
  void follow_task();
  void after(const Status& done);
  void stop_at_goal();
  void turn_to_focus();
  Status read_again();

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  Look& look_;
  std::vector<LessonEntry> lessons_;
  std::optional<std::vector<lesson::Chapter>> course_;
  std::optional<lesson::WordSearch> search_;
  std::chrono::steady_clock::time_point polled_;
  presenting::StudentPicture picture_;
  std::string stop_;  // text of the goal's breakpoint; empty if there is none
  bool moves_ = false;
  bool clean_ = true;       // the learner has no unsaved changes
  bool step_clean_ = true;  // the value of `clean_` when the lesson last advanced
};

}  // namespace ui
