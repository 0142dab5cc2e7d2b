// What somebody has learnt so far: how far they came in each lesson, what they answered to each
// question, which puzzles they solved. Plain values.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace progress {

// Since 1970, by the clock of the computer. The simulation has no part in it.
using Seconds = std::uint64_t;

struct Answer {
  Seconds at = 0;
  std::uint64_t choice = 1;  // of the question's options, from 1
  bool right = false;
  auto operator<=>(const Answer&) const = default;
};

struct Question {
  // Where it stood when it was last answered, from 1: the step, and which question of it.
  std::uint64_t step = 1, number = 1;
  std::vector<Answer> answers;  // by time
  bool operator==(const Question&) const = default;
};

struct LessonLearnt {
  std::uint64_t step = 0, steps = 0;  // the furthest step that was shown, of how many; 0: none
  bool finished = false;              // once
  Seconds at = 0;                     // when it last went on
  std::string file;                   // of one that did not come with the program; else empty
  std::map<std::string, Question> questions;  // by QuestionPlace::marks
  bool operator==(const LessonLearnt&) const = default;
};

struct PuzzleLearnt {
  std::uint64_t moves = 0;  // the fewest
  Seconds at = 0;           // when that was
  bool operator==(const PuzzleLearnt&) const = default;
};

struct Learnt {
  std::map<std::string, LessonLearnt> lessons;  // by name, such as 01-first-election
  std::map<std::string, PuzzleLearnt> puzzles;
  bool operator==(const Learnt&) const = default;
  bool empty() const { return lessons.empty() && puzzles.empty(); }
};

// Of each question the newest are kept.
inline constexpr std::size_t kMostAnswers = 100;

// Adds what `more` has. In whatever order, and however often: the result is the same, so that
// several windows can write into one file.
void merge(Learnt& into, const Learnt& more);

// How many questions were answered right when they were last asked, of those in `marks`.
std::uint64_t right_answers(const LessonLearnt& lesson, const std::vector<std::string>& marks);

}  // namespace progress
