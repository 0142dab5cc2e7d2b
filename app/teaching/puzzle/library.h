// Finds and loads puzzle files. They are named like lessons: NN-name.md and zh/NN-name.md.
#pragma once

#include <optional>
#include <string>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// Returns the folder of the bundled puzzles, or an empty string if there is none.
std::string puzzles_folder();

// The bundled puzzles used to lie in puzzles/, and teachers' scripts still name that folder. If
// `path` is missing but exists below assets/puzzles, returns that path. Otherwise returns `path`.
std::string path_after_move(const std::string& path);

// The result of reading and parsing a puzzle file. `error` is set if the file cannot be read.
struct Loaded {
  Parsed parsed;
  std::optional<Error> error;
};
Loaded load_puzzle(const std::string& path);

}  // namespace puzzle
