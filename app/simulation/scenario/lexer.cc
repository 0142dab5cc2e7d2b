#include "app/simulation/scenario/lexer.h"

#include <charconv>
#include <utility>

#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace scenario {

using words::phrase;
using words::Phrase;

namespace {

// The maximum number of tokens in a line. It limits memory, since a token takes 40 bytes, but still
// allows a predicate that lists a long log.
constexpr std::size_t kMostWords = 100'000;

std::optional<TokenKind> bracket_kind(char c) {
  if (c == '{') return TokenKind::kOpenBrace;
  if (c == '}') return TokenKind::kCloseBrace;
  if (c == '(') return TokenKind::kOpenParen;
  if (c == ')') return TokenKind::kCloseParen;
  return std::nullopt;
}

// Such as: a curly quote “ (U+201C)
Phrase look_alike_words(const characters::Meant& meant) {
  return phrase("{1}{2}", Phrase::of_key(std::string(meant.name)),
                characters::named(meant).substr(meant.name.size()));
}

class Lexer {
 public:
  Lexer(std::string_view line, Written written) : line_(line), written_(written) {}

  LexedLine run() {
    while (!out_.error) {
      if (out_.tokens.size() > kMostWords) {
        fail(column_, phrase("the line has more than {1} words", kMostWords));
      }
      while (!done() && at_blank()) advance();
      if (done() || here() == '#') break;
      read_tokens_until_blank();
      out_.end_column = column_;
    }
    return std::move(out_);
  }

 private:
  bool done() const { return at_ >= line_.size(); }
  char here() const { return line_[at_]; }
  bool at_blank() const {
    if (static_cast<unsigned char>(here()) < 0x80) return here() == ' ' || here() == '\t';
    return written_ == Written::kByPeople &&
           characters::meant_by(characters::character_at(line_, at_).code).ascii == " ";
  }

  // Steps over one character. Invalid UTF-8 and control characters are errors anywhere in a line,
  // because a reader could not see them.
  void advance() {
    const std::size_t length = characters::character_at(line_, at_).bytes;
    const auto byte = static_cast<unsigned char>(here());
    if (length == 0) {
      fail(column_, phrase("this byte is not UTF-8; write it as \\xHH inside quotes, or save the "
                           "file in UTF-8"));
    } else if ((byte < 0x20 && byte != '\t') || byte == 0x7F) {
      fail(column_,
           phrase("a control character is not allowed here; write it as \\xHH inside quotes"));
    }
    at_ += length == 0 ? 1 : length;
    ++column_;
  }

  void fail(std::uint64_t column, const Phrase& message) {
    if (!out_.error) out_.error = SyntaxError{column, message};
  }

  void read_tokens_until_blank() {
    while (!out_.error && !done() && !at_blank() && out_.tokens.size() <= kMostWords) {
      if (const auto kind = bracket_kind(here())) {
        read_bracket(*kind);
      } else if (here() == '"') {
        read_quoted();
      } else {
        read_word();
      }
    }
  }

  void read_bracket(TokenKind kind) {
    out_.tokens.push_back({kind, std::string(1, here()), column_});
    advance();
    const bool closing = kind == TokenKind::kCloseBrace || kind == TokenKind::kCloseParen;
    if (closing && !done() && here() == '#') {
      fail(column_, phrase("expected a space before the comment"));
    }
  }

  void read_word() {
    Token token{TokenKind::kWord, "", column_};
    while (!done() && !at_blank() && !bracket_kind(here())) {
      if (here() == '"') {
        return fail(column_, phrase("a quote inside a bare word; quote the whole word: \"…\""));
      }
      if (here() == '\\') {
        return fail(column_, phrase("a backslash inside a bare word; quote the whole word: \"…\""));
      }
      const std::size_t begin = at_;
      refuse_other_than_meant();
      advance();
      if (out_.error) return;
      token.text += line_.substr(begin, at_ - begin);
    }
    out_.tokens.push_back(std::move(token));
  }

  // Rejects invisible and look-alike characters outside quotes.
  void refuse_other_than_meant() {
    if (written_ == Written::kByUs || static_cast<unsigned char>(here()) < 0x7F) return;
    const characters::Character character = characters::character_at(line_, at_);
    if (character.bytes < 2 || !stands_in_quotes(character.code)) return;
    characters::Meant meant = characters::meant_by(character.code);
    if (meant.ascii.empty()) {
      if (meant.name.empty())
        meant = {character.code, words::tr_later("a character that does not show"), ""};
      return fail(column_, phrase("{1} in a bare word; delete it, or quote the word",
                                  look_alike_words(meant)));
    }
    fail(
        column_,
        phrase("{1} in a bare word; write {2} or, if it belongs there, quote the whole word: \"…\"",
               look_alike_words(meant), meant.ascii));
  }

  void read_quoted() {
    Token token{TokenKind::kQuoted, "", column_};
    advance();
    while (!done() && here() != '"') {
      if (here() == '\\') {
        read_escape(token.text);
      } else {
        const std::size_t begin = at_;
        advance();
        token.text += line_.substr(begin, at_ - begin);
      }
      if (out_.error) return;
    }
    if (done()) return fail(token.column, open_quote_words(token));
    advance();
    if (!done() && here() == '#')
      return fail(column_, phrase("expected a space before the comment"));
    if (!done() && !at_blank() && !bracket_kind(here())) {
      const std::uint64_t column = column_;
      refuse_other_than_meant();
      advance();  // if this is a control character, advance() reports that error instead
      return fail(column, phrase("expected a space after the closing quote"));
    }
    out_.tokens.push_back(std::move(token));
  }

  // Adds a hint if a curly quote was meant to close the text. Editors often insert one.
  static Phrase open_quote_words(const Token& token) {
    Phrase open = phrase("this quote is not closed on its line");
    for (std::size_t at = token.text.size(); at > 0;) {
      const characters::Character character = characters::character_at(token.text, --at);
      const characters::Meant meant = characters::meant_by(character.code);
      if (character.bytes > 1 && meant.ascii == "\"") {
        return phrase("{1}; {2} does not end it, write \"", open, look_alike_words(meant));
      }
    }
    return open;
  }

  void read_escape(std::string& text) {
    const std::uint64_t column = column_;
    advance();
    const char escape = done() ? '\0' : here();
    switch (escape) {
      case '"':
      case '\\':
        text += escape;
        break;
      case 'n':
        text += '\n';
        break;
      case 't':
        text += '\t';
        break;
      case 'x':
        return read_hex_escape(text, column);
      default:
        return fail(column, phrase("expected \\\", \\\\, \\n, \\t or \\xHH"));
    }
    advance();
  }

  void read_hex_escape(std::string& text, std::uint64_t column) {
    advance();
    const std::string_view digits = line_.substr(at_, 2);
    unsigned char byte = 0;
    const char* end = std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16).ptr;
    if (end - digits.data() != 2)
      return fail(column, phrase("expected two hexadecimal digits after \\x"));
    advance();
    advance();
    text += static_cast<char>(byte);
  }

  std::string_view line_;
  Written written_;
  std::size_t at_ = 0;
  std::uint64_t column_ = 1;
  LexedLine out_;
};

}  // namespace

LexedLine lex(std::string_view line, Written written) {
  if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
  return Lexer(line, written).run();
}

}  // namespace scenario
