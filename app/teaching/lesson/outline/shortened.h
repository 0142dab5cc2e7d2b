// Shortens a key, a value or a command for a headline or a sentence about a run.
#pragma once

#include <cstddef>
#include <string>

#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"

namespace story {

// Returns a user's text in at most 40 bytes, without control characters.
inline std::string shortened(const std::string& text) {
  constexpr std::size_t kMost = 40;
  return scenario::printable(characters::shortened(text, kMost));
}

}  // namespace story
