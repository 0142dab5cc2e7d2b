// What the questions of a lesson are known by, in whatever language it is read.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace progress {

struct QuestionPlace {
  // A digest of which options are right and what must hold for each. It stays when the lesson
  // around the question or its words are edited, and is another one when the question is. Of
  // several alike the second ends in -2.
  std::string marks;
  std::uint64_t step = 1, number = 1;        // from 1: the step, and which question of it
  const lesson::Predict* predict = nullptr;  // in the lesson
};

// In the order of the lesson, which must outlive them.
std::vector<QuestionPlace> questions_of(const lesson::Lesson& lesson);

}  // namespace progress
