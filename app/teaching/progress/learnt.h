// Plain data types for a learner's progress: the step reached in each lesson, the answers to each
// question, the solved puzzles, and the score in Practice.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace progress {

// Wall-clock seconds since 1970, not simulated time.
using Seconds = std::uint64_t;

struct Answer {
  Seconds at = 0;
  std::uint64_t choice = 1;  // the chosen option, counted from 1
  bool right = false;
  auto operator<=>(const Answer&) const = default;
};

struct Question {
  // The question's position in the lesson when it was last answered: the step, and the question's
  // number within that step. Both count from 1.
  std::uint64_t step = 1, number = 1;
  std::vector<Answer> answers;  // sorted by time
  bool operator==(const Question&) const = default;
};

struct LessonLearnt {
  std::uint64_t step = 0, steps = 0;          // furthest step shown (0: none), and total steps
  bool finished = false;                      // finished at least once
  Seconds at = 0;                             // time of the last progress
  std::string file;                           // path of the lesson; empty if it is bundled
  std::map<std::string, Question> questions;  // by question id (QuestionPlace::marks)
  bool operator==(const LessonLearnt&) const = default;
};

struct PuzzleLearnt {
  std::uint64_t moves = 0;  // moves in the shortest solution
  Seconds at = 0;           // time of that solution
  bool operator==(const PuzzleLearnt&) const = default;
};

// Each start of the program counts under a random name of its own, so that counts can be merged.
struct PracticeKey {
  std::string sitting, kind;
  std::uint64_t level = 1;
  bool operator==(const PracticeKey&) const = default;
  bool operator<(const PracticeKey& other) const {
    return std::tie(sitting, kind, level) < std::tie(other.sitting, other.kind, other.level);
  }
};
struct Practised {
  std::uint64_t answered = 0, right = 0;
  auto operator<=>(const Practised&) const = default;
};
using Practice = std::map<PracticeKey, Practised>;
// Adds up the counts. An empty kind and level 0 mean all.
Practised practised(const Practice& practice, std::string_view kind = "", std::uint64_t level = 0);

struct Learnt {
  std::map<std::string, LessonLearnt> lessons;  // by name, such as 01-first-election
  std::map<std::string, PuzzleLearnt> puzzles;
  Practice practice;
  bool operator==(const Learnt&) const = default;
  bool empty() const { return lessons.empty() && puzzles.empty() && practice.empty(); }
};

// Returns 16 random hexadecimal digits.
std::string random_name();

// Only this many of the newest answers are kept for each question.
inline constexpr std::size_t kMostAnswers = 100;

// Merges `more` into `into`. Merging in another order, or twice, gives the same result, so several
// windows can write to one file.
void merge(Learnt& into, const Learnt& more);

// Counts the questions whose latest answer was right, among those with an id in `marks`.
std::uint64_t right_answers(const LessonLearnt& lesson, const std::vector<std::string>& marks);

}  // namespace progress
