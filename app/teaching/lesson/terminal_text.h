// Formats prose for a terminal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/markdown.h"

namespace lesson {

// Breaks the text into lines of at most `width` columns. A longer word gets a line of its own.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

// Puts backticks around code, and appends the targets of links.
std::string for_terminal(const Text& text);

// Formats the blocks with a blank line between them, except between the items of one list.
std::vector<std::string> for_terminal(const std::vector<Block>& blocks, std::size_t width);

}  // namespace lesson
