// Does each task of a lesson as students do: by its buttons, after waiting, and after a stray
// write, read or compaction.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Returns a note, with file and line, for each thing that goes wrong. A goal that gets out of reach
// is none, because the student is offered one move back. REQUIRES: check_run() finds no error.
std::vector<std::string> try_other_ways(const Lesson& lesson);

}  // namespace lesson
