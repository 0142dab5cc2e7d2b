// Reads files with one JSON object per line: histories and traces. The input is
// untrusted. A line that is too long, too deeply nested or not JSON gives an error with its number.
// In texts, an invalid UTF-8 byte is written as \xHH and a backslash is doubled
// (docs/traces.md).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/time.h"
#include "raft/result.h"

namespace check {

inline constexpr std::uint64_t kMaxFileBytes = 268435456;
// A line must have room for a cas operation with two escaped values of 1 MiB each.
inline constexpr std::uint64_t kMaxLineBytes = 16777216;
inline constexpr std::uint64_t kMaxLines = 10000000;

struct JsonValue {
  enum class Kind : std::uint8_t { kAbsent, kNull, kFalse, kTrue, kNumber, kText, kList, kObject };
  Kind kind = Kind::kAbsent;
  std::string text;                // kText: the text; kNumber: the digits as written
  std::vector<JsonValue> items;    // kList, kObject
  std::vector<std::string> names;  // kObject: one for each item

  // Returns the member with this name, or a kAbsent value. If the name is repeated, the last one
  // wins.
  const JsonValue& operator[](std::string_view name) const;
  bool is(Kind k) const { return kind == k; }

  // The next three functions convert the value. `what` is the member's name for error messages.
  Result<std::uint64_t> number(std::string_view what) const;  // a whole number, not negative
  // Reads a time and drops anything finer than 0.001 ticks. The number times 10^power is the time
  // in thousandths of ticks.
  Result<sim::Instant> instant(std::string_view what, int power = 3) const;
  Result<std::string> bytes(std::string_view what) const;  // a text, unescaped
};

// Describes the value for an error message: its beginning, or "a list", "nothing" and so on.
std::string shown_value(const JsonValue& value);

// Parses a number such as "1.5e3", multiplies it by 10^power and drops the fraction. Returns
// nullopt if the text is not a number, or if the result is negative or 2^63 or more. With
// `whole_only`, it also returns nullopt if the result has a fraction.
std::optional<std::uint64_t> scaled_number(std::string_view text, int power,
                                           bool whole_only = false);

// Errors: kCorruption.
Result<JsonValue> parse_json_object(std::string_view line);

// Returns the object with its member names in snake case: "Term" and "TERM" become "term", and
// "EntryTerm" becomes "entry_term". Go programs print such names. A member keeps its name if the
// converted name already exists. Returns nullopt if no name changes.
std::optional<JsonValue> with_plain_names(const JsonValue& object);

// Calls `read` on the object with converted names (see with_plain_names). If that fails, tries the
// original names, because a member such as "Term" may be a custom field with another meaning.
template <class Read>
auto read_with_any_names(const JsonValue& object, const Read& read) {
  const auto plain = with_plain_names(object);
  if (!plain) return read(object);
  auto out = read(*plain);
  if (out) return out;
  auto as_it_stands = read(object);
  return as_it_stands ? as_it_stands : out;
}

// Returns true if the line is the valid beginning of a JSON value. A program leaves such a line
// when it is killed while it writes.
bool is_cut_off(std::string_view line);

// Normalises a keyword: "Leader", "ROLE" and "put." become "leader", "role" and "put".
std::string meant_word(std::string_view text);

// Calls `each` for every line that is not empty and does not begin with `#` or `//`. All errors,
// including those from `each`, begin with "line N: ". If `file` is a later part of a
// file, `lines_before` counts the lines of the earlier parts.
Status for_each_line(std::string_view file,
                     const std::function<Status(std::uint64_t, std::string_view)>& each,
                     std::uint64_t lines_before = 0);

}  // namespace check
