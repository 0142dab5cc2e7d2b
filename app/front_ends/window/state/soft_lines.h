// Text in a field that cannot wrap by itself. There, a single line end is only a wrap, and an empty
// line separates two paragraphs.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "app/support/characters/line_breaks.h"

namespace ui {

// Converts a text with a paragraph on each line, and back.
std::string with_gaps(std::string_view paragraphs);
std::string unwrapped(std::string_view text);
// Wraps anew, and moves `caret`, a byte offset, along.
std::string rewrapped(std::string_view text, float room, const characters::WidthOf& width_of,
                      std::size_t& caret);

}  // namespace ui
