// Turns a command of a lesson into a task for the learner.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/outline/played.h"

namespace story {

struct Task {
  std::size_t line = 1;   // of the command
  std::string command{};  // as in a scenario
  // The model answer is the command's whole block. Otherwise it begins at the command.
  bool takes_block = false;
  std::string goal{};  // in words, and without a full stop: "Cut off the leader"
};

// Returns the last commands of a step that can become a task. A step has one task at most. A block
// that decides a question cannot be divided, so only its first command is offered. Moves the
// session.
std::vector<Task> tasks_of(Played& played, std::size_t step);

}  // namespace story
