// The lines and words of a scenario as the user wrote them, for code that changes single words and
// keeps every other byte.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/scenario/statement.h"

namespace script {

// Unlike the lexer, this accepts any line, and its words point into the line.
struct WrittenWords {
  explicit WrittenWords(std::string_view whole);

  std::string_view line;
  std::vector<std::string_view> words;  // a quoted one has its quotes
  std::string_view code;                // from the first word to the last
  std::size_t comment = 0;              // where the comment begins, or the size of the line

  // For these two, `part` must point into the line.
  std::size_t offset_of(std::string_view part) const;
  std::string with(std::string_view part, std::string_view replacement) const;
};

// Returns the line's first statement, which may be unresolved. Nullopt if it has none, or an error.
std::optional<scenario::Statement> first_statement(std::string_view line);

// As the first statement, a `set` would be read as part of the header. kEndOfHeader must precede
// it.
bool needs_end_of_header(std::string_view line);
inline constexpr const char* kEndOfHeader = "tick 0";

struct WrittenLine {
  std::string text{};
  std::string_view end{};  // "\n" or "\r\n"; empty if it is new, or the text ends without one
  std::size_t was = 0;     // its number before the edit; 0 if it is new
};
using WrittenLines = std::vector<WrittenLine>;

WrittenLines written_lines(std::string_view text);
// New lines end like the first line of `original`. The last line has an end if that of `original`
// has one.
std::string joined_like(std::string_view original, const WrittenLines& lines);

// Returns the text without a byte order mark at its start.
std::string_view without_order_mark(std::string_view text);

}  // namespace script
