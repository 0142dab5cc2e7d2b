// Words a task for the moment at which the learner gets it.
#pragma once

#include <cstddef>
#include <string>

namespace story {

struct Played;

// The task begins with the first statement from the line `start` on, and asks for the command in
// `line`. Returns an empty text if that line has no command. Moves the session.
std::string task_goal(Played& played, std::size_t start, std::size_t line);

}  // namespace story
