// Checks that a puzzle's solution works, and that no shorter one exists.
#pragma once

#include <string>
#include <vector>

#include "app/checking/explore/search.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

struct Checked {
  std::vector<std::string> errors;  // "FILE:LINE: …"
  std::string shortest;             // a shortest solution if the file lacks one, one move per line
};

// The result does not depend on the number of threads. A search that exceeds `limits.bytes` proves
// nothing.
Checked check_puzzle(const Puzzle& puzzle, const explore::Limits& limits);

}  // namespace puzzle
