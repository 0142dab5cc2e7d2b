// EDN, the notation of Clojure's data (github.com/edn-format/edn), as far as histories need it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/checking/readers/json_lines.h"
#include "raft/result.h"

namespace check {

// Reads values one after the other. Keywords and symbols are texts as they stand (":ok"), texts are
// without their quotes, tags are passed over, and a map's names are those texts, keywords in small
// letters.
class EdnReader {
 public:
  explicit EdnReader(std::string_view text) : text_(text) {}

  // Passes over space, commas and comments. False at the end.
  bool more();
  // Takes the byte if it is the next one.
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
  std::uint64_t values_ = 0;  // read since depth_ was 0
};

}  // namespace check
