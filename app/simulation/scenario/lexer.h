// Splits one line of the scenario language into tokens (docs/scenario.md, "Lines").
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/words/phrase.h"

namespace scenario {

enum class TokenKind : std::uint8_t {
  kWord,    // bare: a keyword, number, name=value, nX->nY, key or value
  kQuoted,  // never a keyword; `text` holds any bytes, with quotes and escapes resolved
  kOpenBrace,
  kCloseBrace,
  kOpenParen,
  kCloseParen,
};

struct Token {
  TokenKind kind = TokenKind::kWord;
  std::string text;
  std::uint64_t column = 1;  // in characters, from 1
};

struct SyntaxError {
  std::uint64_t column = 1;
  words::Phrase message;     // lower case, no period
  words::Phrase expected{};  // for an editor: the WHAT of "expected WHAT here, found …", or empty

  // Such a message already proposes a word, and needs no period.
  bool is_question() const { return message.english().ends_with('?'); }
};

struct LexedLine {
  std::vector<Token> tokens;     // empty for a blank line or a comment
  std::uint64_t end_column = 1;  // just after the last token; missing tokens are reported here
  std::optional<SyntaxError> error;
};

// In lines that people wrote, any Unicode blank separates words, and look-alikes of quotes and
// dashes are errors. Recorded lines (kByUs) skip these rules, so that old recordings keep their
// meaning.
enum class Written : std::uint8_t { kByPeople, kByUs };

// Splits `line` into tokens. Pass it without its '\n'. A trailing '\r' is ignored.
LexedLine lex(std::string_view line, Written written = Written::kByPeople);

}  // namespace scenario
