// The loop that plays the parts of a step. The walkthrough, `lesson check` and the web pages all
// use it, so they play the same commands and judge a question at the same moment.
#pragma once

#include <cstddef>
#include <functional>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Returns the step's `goal` block or its `raft do` block, whichever comes later. The goal is tested
// when the lesson reaches that part. Returns null if the step has neither.
const Part* last_of_goal(const Step& step);

// True if the run decides the open questions right after this part of the step.
bool is_deciding(const Step& step, const Part& part);

// Returns the part that shows whether a prediction was right: the next commands that the lesson
// plays, or the end of the learner's task. Returns null if the step has no such part.
const Part* decides(const Step& step, const Predict& predict);

// For each part, play_parts() calls those of these functions that apply, in this order.
struct PartPlayer {
  // Returns false to stop before the part.
  std::function<bool(const Part&)> meet;
  std::function<Status(const Commands&)> play;
  // Returns false to stop, because the goal does not hold yet.
  std::function<Result<bool>(const Goal&)> reach;
  // The run now shows the answer to this question, which may belong to an earlier step.
  std::function<void(const Predict&)> judge;
};

// Plays step `number` from part `cursor` on. Afterwards `cursor` is the part that stopped or
// failed, or else the number of parts.
Status play_parts(const Lesson& lesson, std::size_t number, std::size_t& cursor,
                  const PartPlayer& player);

}  // namespace lesson
