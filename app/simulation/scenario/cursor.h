// Reads the tokens of one line from left to right. After the first error, every call returns a
// default and does nothing. So a parser can read straight on and check once at the end.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/scenario/lexer.h"
#include "raft/result.h"

namespace scenario {

using words::phrase;
using words::Phrase;

// Ends a WHAT with a comma, as in "expected a client, such as c1, here". An editor leaves it out.
Phrase with_comma(const Phrase& what);

// A token of the form name=value, split at the first '='.
struct Option {
  std::string name;
  std::string value;
  std::uint64_t column = 1;
  std::uint64_t value_column = 1;
};

struct DirectedLink {
  sim::Endpoint from;
  sim::Endpoint to;
};

class Cursor {
 public:
  explicit Cursor(const LexedLine& line) : line_(line) {}

  bool at_end() const { return failed() || at_ >= line_.tokens.size(); }
  bool failed() const { return error_.has_value(); }
  const std::optional<SyntaxError>& error() const { return error_; }
  // The column of the next token, or the column just after the last one.
  std::uint64_t column() const;

  // The text of the next token if it is a bare (unquoted) word, otherwise "".
  std::string_view next_word() const;
  // Whether the next token is the bare word `word`. take() also consumes it if so.
  bool next_is(std::string_view word) const;
  bool take(std::string_view word);
  // Consumes the next two tokens if they are these bare words. Otherwise consumes nothing.
  bool take(std::string_view first, std::string_view second);
  bool next_is(TokenKind kind) const;
  bool take(TokenKind kind);

  // Each of these functions consumes one token, or fails with "expected WHAT here, found …".
  std::string word(const Phrase& what);    // unquoted only
  std::string value(const Phrase& what);   // quoted or not: a key, a value
  std::string quoted(const Phrase& what);  // quoted only
  std::uint64_t number(const Phrase& what, std::uint64_t low, std::uint64_t high);
  sim::Duration duration(const Phrase& what);
  raft::NodeId node(const Phrase& what);
  sim::Endpoint endpoint(const Phrase& what);    // node, client or *
  DirectedLink link(const Phrase& what);         // X->Y
  std::string message_type(const Phrase& what);  // the error message lists all message types
  void expect(TokenKind kind, const Phrase& what);
  void expect(std::string_view keyword, const Phrase& what);

  // Consumes the next token and returns `parsed`, the result of the caller's parsing of
  // next_word(). If `parsed` is empty, it fails with "expected WHAT here, found …".
  template <class T>
  T accept(const std::optional<T>& parsed, const Phrase& what) {
    if (!parsed) fail_here(what);
    take_any();
    return parsed.value_or(T{});
  }

  // Consumes the next token if it is a bare name=value. Otherwise returns nullopt.
  std::optional<Option> option();
  // Returns `parsed`, the result of the caller's parsing of the option's value. If `parsed` is
  // empty, it fails with "expected WHAT".
  template <class T>
  T option_value(const Option& option, const std::optional<T>& parsed, const Phrase& what) {
    if (!parsed) fail_at(option.value_column, phrase("expected {1}", what));
    return parsed.value_or(T{});
  }

  // Returns the next token without consuming it, or null at the end of the line.
  const Token* peek() const;
  const Token* take_any();

  // Reports an error at the next token, or at a column. Only the first error is kept.
  void fail_here(const Phrase& what);  // "expected WHAT here, found …"
  // An editor has little room, so it shows `in_editor` in place of `what`.
  void fail_here(const Phrase& what, const Phrase& in_editor);
  void fail_at(std::uint64_t column, const Phrase& message);
  void finish();  // fails if tokens are left
  // Returns the error with its column, for a text that is no line of a file.
  Status status() const;

 private:
  std::string text_if(bool fits, const Phrase& what);

  const LexedLine& line_;
  std::size_t at_ = 0;
  std::optional<SyntaxError> error_;
};

// Each function parses one token's text, and returns nullopt if the text has another form.
std::optional<std::uint64_t> to_number(std::string_view text);
std::optional<std::uint64_t> to_positive(std::string_view text);
std::optional<sim::Duration> to_duration(std::string_view text);
std::optional<raft::NodeId> to_node(std::string_view text);  // n1 to n9
std::optional<sim::Endpoint> to_endpoint(std::string_view text);
std::optional<DirectedLink> to_link(std::string_view text);
std::optional<sim::Ratio> to_ratio(std::string_view text);       // N/M or N
std::optional<sim::Ratio> to_share(std::string_view text);       // a ratio from 0 to 1
std::optional<sim::DelayRange> to_range(std::string_view text);  // A..B or A
// Parses `letter` followed by a positive number, such as "m3".
std::optional<std::uint64_t> to_numbered(char letter, std::string_view text);

// Returns the closest of `words` if `word` looks like a typo for it. Otherwise returns "".
std::string_view nearest_word(std::string_view word, const std::vector<std::string_view>& words);

}  // namespace scenario
