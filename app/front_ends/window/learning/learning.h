// What the window does with what somebody has learnt: it remembers how the open lesson goes, knows
// which questions are to be asked again, and leads there.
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

// A question that was answered wrong, and whose time has come.
struct AskedAgain {
  std::string lesson, marks, path;
  std::uint64_t step = 1, number = 1;
};

// How somebody stands with a lesson of the list.
struct LessonStanding {
  std::uint64_t step = 0, steps = 0;  // 0: it was not begun
  bool finished = false;
  std::uint64_t right = 0, questions = 0;
};

// What is worth doing next.
struct NextLesson {
  std::string path, title, goal;
  std::uint64_t step = 0, steps = 0;  // to go on at; 0: it was not begun
};

// What is asked again now, one question after the other.
struct Round {
  std::vector<AskedAgain> questions;
  std::size_t at = 0;
  const AskedAgain& question() const { return questions[at]; }
};

class Learning {
 public:
  // All must outlive it.
  Learning(UiState& state, Guide& guide, Puzzling& puzzling);

  progress::Memory& memory() { return memory_; }
  const progress::Memory& memory() const { return memory_; }

  // Each frame: what has changed in the open lesson or puzzle since the last one is remembered.
  void follow();

  LessonStanding standing(const LessonEntry& entry);
  // Of the lessons that were begun and not finished the last one.
  std::optional<NextLesson> begun();
  // That one; else of these entries the one behind the last that was finished, or the first that is
  // not. Nullopt: all are finished.
  std::optional<NextLesson> next(const std::vector<LessonEntry>& entries);
  // Opens begun() at the step that was reached, with the run as the lesson's own answers make it.
  Status go_on();

  // By lesson and step.
  const std::vector<AskedAgain>& to_ask_again();
  // Opens the lesson at the first of them, or at the next of the round that is under way. Behind
  // the last one the round is over, and the list of lessons opens. Errors: why not.
  Status ask_again();
  const Round* round() const { return round_ ? &*round_ : nullptr; }
  // The answer that it got in this round; nullopt: none, or what came of it is still to be seen.
  std::optional<progress::Answer> answered_now() const;

  // Writes what is to be handed in. Errors: why not; then nothing was written.
  Status hand_in(const std::string& path, const std::string& name) const;

 private:
  struct Seen {  // of the open lesson, in the frame before
    const void* steps = nullptr;
    std::string path;
    std::vector<std::optional<std::size_t>> answers;
    std::size_t step = 0;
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
  const Catalogued& catalogued(const std::string& path);
  std::string path_of(const std::string& lesson, const std::string& file) const;
  // Opens the lesson and plays it with its own answers until `there`. Errors: it does not come
  // there.
  using There = std::function<bool(const lesson::Walkthrough& walk)>;
  Status lead(const std::string& path, const There& there);
  Status lead_to(const AskedAgain& question);

  UiState& state_;
  Guide& guide_;
  Puzzling& puzzling_;
  progress::Memory memory_;
  std::chrono::steady_clock::time_point refreshed_;
  Seen seen_;
  std::map<std::string, std::size_t> answers_;   // of the open lesson, by marks
  std::map<std::string, Catalogued> catalogue_;  // by path
  std::vector<AskedAgain> again_;
  std::uint64_t again_version_ = 0;
  progress::Seconds again_at_ = 0;
  std::optional<Round> round_;
  progress::Seconds asked_at_ = 0;  // its question
};

}  // namespace ui
