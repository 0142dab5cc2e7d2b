// Splits a text into lines and words, and finds line and column numbers.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/lines.h"

namespace lesson {

// Prepares a text for md4c, which would otherwise miss some headings, lists and fences. Line ends
// become '\n'. The byte order mark is removed, and so are trailing tabs. In the markup at the start
// of a line, invisible characters are removed and no-break spaces become blanks.
std::string normalised(std::string_view text);

inline std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const std::size_t begin = text.find_first_not_of(kBlanks);
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(kBlanks) - begin + 1);
}

using characters::lines_of;
// Returns what follows the first `count` lines.
std::string_view after_lines(std::string_view text, std::size_t count);
// Returns the trimmed pieces between the commas, including the empty ones.
std::vector<std::string_view> split_at_commas(std::string_view text);
// Removes the first word and the blanks around it from `text`, and returns the word.
std::string_view take_word(std::string_view& text);

// These return the line or the column of the byte at `offset`. Columns count characters, from 1.
std::size_t line_of(std::string_view text, std::size_t offset);
std::size_t column_of(std::string_view line, std::size_t offset);
// Returns "FILE:LINE: WHAT".
std::string at_line(std::string_view file, std::size_t line, const std::string& what);

}  // namespace lesson
