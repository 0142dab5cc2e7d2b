// Reads EDN, Clojure's data notation (github.com/edn-format/edn), as far as histories need it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/checking/readers/json_lines.h"
#include "raft/result.h"

namespace check {

// Reads one value after another. Keywords and symbols become texts (":ok"), strings lose their
// quotes, and tags are skipped. A keyword that is the key of a map is converted to lower case.
class EdnReader {
 public:
  explicit EdnReader(std::string_view text) : text_(text) {}

  // Skips white space, commas and comments. Returns false at the end of the text.
  bool more();
  // Consumes `c` and returns true if it is the next byte.
  bool take(char c);
  // REQUIRES: more(). Errors: kCorruption.
  Result<JsonValue> value();
  std::uint64_t line() const { return line_; }

 private:
  Result<JsonValue> items(char end, bool object);
  Result<JsonValue> text();
  std::optional<JsonValue> single_quoted();
  std::string other_end() const;
  std::string_view word();
  void skip();

  std::string_view text_;
  std::size_t at_ = 0;
  std::uint64_t line_ = 1;
  std::uint64_t depth_ = 0;
  std::uint64_t values_ = 0;  // values read inside the current top-level value
};

}  // namespace check
