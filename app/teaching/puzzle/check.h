// Whether all that a puzzle's file says is true: its solution, and that there is no shorter one.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/checking/explore/search.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

struct Checked {
  std::vector<std::string> errors;  // "FILE:LINE: …"
  std::string shortest;             // the moves of a way that the file does not have, a line each
  std::uint64_t states = 0;         // that were searched
};

// The result is the same for any number of threads. `limits.bytes`: beyond that nothing is proven.
Checked check_puzzle(const Puzzle& puzzle, const explore::Limits& limits);

}  // namespace puzzle
