// Turns a command of a lesson into a task for the learner.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/story/played.h"

namespace story {

struct Task {
  std::size_t line = 1;   // of the command
  std::string command{};  // as in a scenario
  std::string goal{};     // a predicate that is false before the command, and true after its block
};

// Returns the commands of a step's last block that can become a task. A step has one task at most.
// Moves the session. Errors: those of Session::seek().
Result<std::vector<Task>> tasks_of(Played& played, std::size_t step);

}  // namespace story
