// Where puzzles lie. They are named as lessons are: NN-name.md, and a translation in the folder zh
// beside them.
#pragma once

#include <optional>
#include <string>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// The folder of those that come with the program. Empty: there is none.
std::string puzzles_folder();

// A file read and parsed. `error`: it cannot be read.
struct Loaded {
  Parsed parsed;
  std::optional<Error> error;
};
Loaded load_puzzle(const std::string& path);

}  // namespace puzzle
