// Breaks prose into lines, and formats it for a terminal.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/markdown.h"

namespace lesson {

// Returns the width in terminal columns. Wide East Asian characters take two.
std::size_t columns_of(std::string_view text);

// True if a line may break between the two texts.
bool breaks_between(std::string_view before, std::string_view after);
// Splits the text where a line may break: into words, and into single Chinese characters with their
// punctuation. Each piece includes the blanks after it.
std::vector<std::string> pieces_of(std::string_view text);

// Breaks the text into lines of at most `width` columns. A longer word gets a line of its own.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

// The same for text whose width a font decides.
std::vector<std::string> wrapped(std::string_view text, float room,
                                 const std::function<float(const std::string&)>& width_of);

// Puts backticks around code, and appends the targets of links.
std::string for_terminal(const Text& text);

// Formats the blocks with a blank line between them, except between the items of one list.
std::vector<std::string> for_terminal(const std::vector<Block>& blocks, std::size_t width);

}  // namespace lesson
