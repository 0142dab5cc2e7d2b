// What a class has answered, summed up. Of each learner the first answer to a question counts: it
// is what they believed, and later ones follow a comment.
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
  std::string marks;                   // as QuestionPlace has them
  std::uint64_t step = 1, number = 1;  // as most learners had it
  std::uint64_t answered = 0, right = 0;
  std::vector<WrongAnswer> wrong;  // the most frequent first
};

struct LessonReport {
  std::string lesson;
  std::uint64_t learners = 0, finished = 0;
  std::vector<QuestionReport> questions;  // the one with the most wrong answers first
};

// By the names of lessons.
std::vector<LessonReport> report_on(const std::vector<HandedIn>& all);

// Whether both are of one learner, and `later` has all that `earlier` has: a copy of the file, or
// one that somebody of the same name has handed in later.
bool holds_all_of(const HandedIn& later, const HandedIn& earlier);

}  // namespace progress
