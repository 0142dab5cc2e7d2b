// Sums up the answers of a class. Only each learner's first answer to a question counts, because
// the learner has read the explanation before any later answer.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/teaching/progress/hand_in.h"

namespace progress {

struct WrongAnswer {
  std::uint64_t choice = 1, learners = 0;
  bool operator==(const WrongAnswer&) const = default;
};

struct QuestionReport {
  std::string marks;                   // see QuestionPlace::marks
  std::uint64_t step = 1, number = 1;  // the position that most of the learners' files give it
  std::uint64_t answered = 0, right = 0;
  std::vector<WrongAnswer> wrong;  // the most frequent first
};

struct LessonReport {
  std::string lesson;
  std::uint64_t learners = 0, finished = 0;
  std::vector<QuestionReport> questions;  // the one with the most wrong answers first
};

// Returns one report per lesson, sorted by lesson name.
std::vector<LessonReport> report_on(const std::vector<HandedIn>& all);

// True if both files come from the same learner and `later` contains all of `earlier`. The learner
// counts as the same if the files have the same `copy` id or the same name.
bool holds_all_of(const HandedIn& later, const HandedIn& earlier);

}  // namespace progress
