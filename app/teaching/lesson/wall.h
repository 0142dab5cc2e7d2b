// What a class sees of a lesson's step.
#pragma once

#include <cstddef>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

class Walkthrough;

// The question that a class has before it.
struct ClassQuestion {
  const Predict* predict = nullptr;  // null: there is none
  bool open = false;                 // it waits for an answer
  bool decided = false;              // the run has shown the right answer
};
ClassQuestion class_question(const Walkthrough& walk);

// Returns the text of a step of which `parts` parts are visible. That is the author's `raft wall`
// block, or the last step's list of take-aways, or else the prose without instructions for a mouse.
// An open question gets the prose before it, and a decided one the prose after its decision.
std::vector<Block> wall_text(const Lesson& lesson, std::size_t step, std::size_t parts,
                             const ClassQuestion& question);

// True if the step points at the logs or at an entry.
bool is_about_logs(const Step& step);
// True if the step points at the tape, the run's timeline.
bool is_about_tape(const Step& step);

}  // namespace lesson
