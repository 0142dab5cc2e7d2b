// Checks that a puzzle's solution works, and that no shorter one exists.
#pragma once

#include <string>
#include <vector>

#include "app/checking/explore/search.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

struct Checked {
  std::vector<std::string> errors;  // "FILE:LINE: …"
  // A shortest solution, with one move per line. It is set only if the file has no solution, or a
  // longer one.
  std::string shortest;
  std::vector<std::string> notes{};  // warnings
};

// The result does not depend on the number of threads. If the search needs more memory than
// `limits.bytes`, it stops and cannot prove that the solution is the shortest.
Checked check_puzzle(const Puzzle& puzzle, const explore::Limits& limits);

}  // namespace puzzle
