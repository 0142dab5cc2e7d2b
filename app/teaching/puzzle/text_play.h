// Plays a puzzle in the terminal: lists the possible moves, and reads the player's choice.
#pragma once

#include <functional>
#include <istream>
#include <string_view>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// Returns true if the puzzle was solved, or false if `in` ends first. Fails if the puzzle cannot
// start, or if a line of `in` is too long.
Result<bool> play_as_text(const Puzzle& puzzle, std::istream& in,
                          const std::function<void(std::string_view line)>& out, std::size_t width);

}  // namespace puzzle
