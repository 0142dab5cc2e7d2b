// Tracks the learner's progress in the window. It records answers in the open lesson, and opens the
// questions that are due to be asked again.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/features/lessons/lesson_pictures.h"
#include "app/teaching/progress/memory.h"

namespace lesson {
class Walkthrough;
}

namespace ui {

class Guide;
class LessonRun;
class Puzzling;
struct LessonEntry;
struct UiState;

// A question that was answered wrongly and is due to be asked again.
struct AskedAgain {
  std::string lesson, marks, path;
  std::uint64_t step = 1, number = 1;
};

// The learner's progress in one lesson.
struct LessonStanding {
  std::uint64_t step = 0, steps = 0;  // the step reached (0 if not started), and the total
  bool finished = false;
  std::uint64_t right = 0, questions = 0;
};

// The lesson to suggest next.
struct NextLesson {
  std::string path, title, goal;
  std::uint64_t step = 0, steps = 0;  // the step to continue at (0 if not started), and the total
};

// A round of questions that are asked again, one after the other.
struct Round {
  std::vector<AskedAgain> questions;
  std::size_t at = 0;
  const AskedAgain& question() const { return questions[at]; }
};

class Learning {
 public:
  // The arguments must outlive this object.
  Learning(UiState& state, Guide& guide, Puzzling& puzzling);

  progress::Memory& memory() { return memory_; }
  const progress::Memory& memory() const { return memory_; }
  LessonPictures& pictures() { return pictures_; }

  // Call once per frame. Records new progress in the open lesson or puzzle.
  void follow();

  LessonStanding standing(const std::string& path);
  bool has_finished(const std::string& path) const;
  // Returns the lessons from other files that the learner has begun or finished.
  std::vector<NextLesson> own_lessons();
  // Returns the most recent lesson that was started but not finished.
  std::optional<NextLesson> begun();
  // Returns begun() if there is one. Otherwise returns the lesson after the last finished lesson,
  // or the first unfinished lesson. Returns nullopt if all are finished.
  std::optional<NextLesson> next(const std::vector<LessonEntry>& entries);
  // Opens the lesson in which the program has ended, or else the one that begun() returns, where
  // the learner was. Earlier beats are replayed with the lesson's model answers.
  Status go_on();
  // Does go_on() if that only brings the open lesson into sight, and returns whether it does.
  bool go_on_in_open_lesson();
  bool can_go_on() { return has_ended_in_lesson() || begun(); }
  // Opens a lesson at this step, or at its very end if it has fewer steps. A step beyond those that
  // the learner has reached is only looked up: it counts as no progress.
  Status open_at(const std::string& path, std::size_t step);
  // Opens a lesson at its summary, with the answers that the learner has given.
  Status open_at_end(const std::string& path);

  // Returns the questions that are due, sorted by lesson and step.
  const std::vector<AskedAgain>& to_ask_again();
  // Opens the lesson at the first due question, or at the next question of the current round. After
  // the last question, ends the round and opens the course.
  Status ask_again();
  const Round* round() const { return round_ ? &*round_ : nullptr; }
  // Returns the answer to the round's current question. Returns nullopt if there is none yet, or
  // while its outcome is still being animated.
  std::optional<progress::Answer> answered_now() const;

  // Writes the file that the learner hands in. On an error nothing is written.
  Status hand_in(const std::string& path, const std::string& name) const;

 private:
  // Gives the open lesson these stored answers.
  void recall_answers(const std::map<std::size_t, std::size_t>& choices);

  struct Seen {  // the open lesson's state in the previous frame
    const void* steps = nullptr;
    std::string path;
    std::vector<std::optional<std::size_t>> answers;
    std::size_t step = 0;
    bool has_moved = false;
    bool finished = false;
    bool operator==(const Seen&) const = default;
  };
  struct Catalogued {
    std::filesystem::file_time_type written;
    std::string title, goal;
    std::vector<progress::QuestionPlace> questions;
  };
  void look(const LessonRun& run);
  void look_at_puzzle();
  void note_place();
  bool has_ended_in_lesson() const;
  const Catalogued& catalogued(const std::string& path);
  std::string path_of(const std::string& lesson, const std::string& file) const;
  // lead() opens the lesson and plays it with its model answers until `there` returns true. It
  // fails if that never happens.
  using There = std::function<bool(const lesson::Walkthrough& walk)>;
  Status lead(const std::string& path, const There& there);
  Status lead_to(const AskedAgain& question);

  UiState& state_;
  Guide& guide_;
  Puzzling& puzzling_;
  progress::Memory memory_;
  LessonPictures pictures_;
  std::chrono::steady_clock::time_point refreshed_;
  Seen seen_;
  std::string noted_path_;  // the last one that note_place() has resolved
  std::string looked_up_;   // the name of the open lesson, if open_at() has only looked it up
  std::map<std::string, std::size_t> answers_;   // the open lesson's answers, by question id
  std::map<std::string, Catalogued> catalogue_;  // keyed by the lesson's path
  std::vector<AskedAgain> again_;
  std::uint64_t again_version_ = 0;
  progress::Seconds again_at_ = 0;
  std::optional<Round> round_;
  progress::Seconds asked_at_ = 0;  // when the round's current question was asked
};

}  // namespace ui
