// Splits a line of drawn logs into words, numbers and signs. It removes what only decorates them:
// quotes, the markup of Markdown and LaTeX, and the lines of a table.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace drawn {

enum class Sign : std::uint8_t {
  kWord,
  kNumber,
  kDash,  // an empty log or cell
  kComma,
  kCellEnd,
  kColon,
  kOpen,
  kClose,
  kEnd  // of the line; no token has it
};

struct Token {
  Sign sign = Sign::kWord;
  std::string text{};  // full-width characters have become ASCII
  std::uint64_t column = 1;
  std::uint64_t blanks = 0;  // before it
  bool inner = false;        // it stands in brackets or quotes
};
using Tokens = std::vector<Token>;
using TokenSpan = std::span<const Token>;

// Returns none for a blank line, a comment, or a line that only draws a table.
Tokens tokens_of(std::string_view line);

inline Sign sign_at(TokenSpan tokens, std::size_t at) {
  return at < tokens.size() ? tokens[at].sign : Sign::kEnd;
}
inline bool separates(Sign sign) { return sign == Sign::kComma || sign == Sign::kCellEnd; }
// True if the line has tabs, bars or the like. Otherwise its commas end the cells.
bool has_cells(TokenSpan line);
inline bool ends_cell(const Token& token, bool line_has_cells) {
  return !token.inner && token.sign == (line_has_cells ? Sign::kCellEnd : Sign::kComma);
}
// The tokens as text, shortened for a message.
std::string quotation(TokenSpan tokens);

}  // namespace drawn
