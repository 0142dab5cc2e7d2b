// A puzzle in the terminal: the moves as a list, and one of them at a time on `in`.
#pragma once

#include <functional>
#include <istream>
#include <string_view>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// Where `in` ends the player has given up. Errors: the puzzle cannot begin; begins with its place.
// Or a line of `in` is too long to be one.
// True: it was solved.
Result<bool> play_as_text(const Puzzle& puzzle, std::istream& in,
                          const std::function<void(std::string_view line)>& out, std::size_t width);

}  // namespace puzzle
