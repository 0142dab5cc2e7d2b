// Finds and loads puzzle files. They are named like lessons: NN-name.md and zh/NN-name.md.
#pragma once

#include <optional>
#include <string>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// Returns the folder of the bundled puzzles, or an empty string if there is none.
std::string puzzles_folder();

// The result of reading and parsing a puzzle file. `error` is set if the file cannot be read.
struct Loaded {
  Parsed parsed;
  std::optional<Error> error;
};
Loaded load_puzzle(const std::string& path);

}  // namespace puzzle
