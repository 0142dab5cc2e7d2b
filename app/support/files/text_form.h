// Writes an edited text in the form of the file that it came from. This undoes plain_text().
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace files {

// Returns the number that a line had in the file, or 0 if it is new. Lines count from 1.
using OldLine = std::function<std::size_t(std::size_t)>;

// Returns `text` in the encoding of `original`, with its byte order mark. An unchanged line keeps
// all its bytes, and a changed line keeps its line end. A new line ends like the one before it.
std::string in_form_of(const std::string& original, std::string_view text, const OldLine& old_line);

}  // namespace files
