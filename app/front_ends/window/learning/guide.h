// Leads through a lesson: opens it, goes on when its learner has, finds back to it, and reads it
// again when its author changes the file.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/learning/missing_time.h"
#include "app/teaching/lesson/walkthrough.h"

namespace ui {

class Files;
class Look;
class Playback;
struct UiState;

class Guide {
 public:
  // All must outlive it.
  Guide(session::Session& session, UiState& state, Playback& playback, Files& files, Look& look);

  // Boots the lesson's cluster and begins its first step. Errors: the file cannot be read, or is
  // no lesson; then nothing has changed.
  Status open(const std::string& path);
  LessonRun* lesson();  // null: none is open
  // Those that come with the program, once somebody asked.
  const std::vector<LessonEntry>& lessons() const { return lessons_; }
  void find_lessons();
  void toggle_list();
  // In a small window lesson and right pane have one place.
  bool shares_pane() const;

  // Whether what a step does is to be seen as it happens. At first it is not: only the end is
  // there, for whoever draws a picture or must not wait.
  void set_moves(bool moves) { moves_ = moves; }
  // In a lecture the next step is there as soon as the key is pressed.
  void set_lecture(bool lecture) { lecture_ = lecture; }

  // Each frame: has the learner reached the goal, is he where the lesson stands?
  void follow();
  // Reads the lesson again if its file has changed, and stays at its step. True: it had.
  bool reload();
  // In the language that was chosen.
  void speak();

  // Goes on to the step, as far as it can be reached; questions on the way are passed, and nothing
  // moves.
  void pass_to(std::size_t step);
  // The same until `there`, which is asked before each part that would be played.
  void pass_until(const std::function<bool(const lesson::Walkthrough& walk)>& there);

  // --- What a learner does. Without a lesson nothing happens.
  // While something moves: at once to where it ends.
  void next();
  void back();
  void next_lesson();
  void return_to_lesson();
  void own_run();
  void toggle_hint();
  void close();
  void answer(std::size_t choice);
  void go_to_step(std::size_t step);

 private:
  bool comes_back();
  void expect(const std::string& path);
  // Lets the lesson go on by `step`, which plays blocks from `from` on, and shows what they did.
  // `reached`: the learner has just reached the goal.
  using Step = std::function<Status(lesson::Walkthrough&)>;
  void go_on(const sim::Position& from, bool reached, const Step& step);
  void show_movement(const sim::Position& from, LessonRun::Movement movement);
  void arrive();
  bool in_lecture() const;
  bool shows_movement() const;
  void pass_missing_time();
  void after(const Status& done, bool own_run = false);
  void stop_at_goal();
  void turn_to_focus();
  Status read_again();

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  Look& look_;
  std::vector<LessonEntry> lessons_;
  std::chrono::steady_clock::time_point polled_;
  MissingTime missing_;
  std::string stop_;  // the goal among the session's breakpoints; empty: none
  bool moves_ = false;
  bool lecture_ = false;
  bool clean_ = true;         // the learner has done nothing that is not saved
  bool step_clean_ = true;    // the same when the lesson last went on
  lesson::Moment looked_at_;  // when it was last looked whether the goal is reached
};

}  // namespace ui
