// Files of one JSON object per line, from strangers: histories and traces. What is too long, too
// deep or no JSON is refused with the line's number. Bytes outside UTF-8 stand as \xHH, and a
// backslash as two (docs/trace-your-own.md).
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
inline constexpr std::uint64_t kMaxLineBytes = 16777216;  // a cas of two escaped values of 1 MiB
inline constexpr std::uint64_t kMaxLines = 10000000;

struct JsonValue {
  enum class Kind : std::uint8_t { kAbsent, kNull, kFalse, kTrue, kNumber, kText, kList, kObject };
  Kind kind = Kind::kAbsent;
  std::string text;                // kText; kNumber: as it was written
  std::vector<JsonValue> items;    // of a list or an object
  std::vector<std::string> names;  // kObject: one for each item

  // Absent if there is none; of several of one name the last.
  const JsonValue& operator[](std::string_view name) const;
  bool is(Kind k) const { return kind == k; }

  // Errors name `what`, the key, and say what would be right.
  Result<std::uint64_t> number(std::string_view what) const;  // a whole number from 0 on
  // Ticks; finer than 0.001 is cut off. `power`: of ten, from what stands there to thousandths.
  Result<sim::Instant> instant(std::string_view what, int power = 3) const;
  Result<std::string> bytes(std::string_view what) const;  // a text, unescaped
};

// For error messages: the beginning of the value as it stands in the file, "a list", "nothing".
std::string shown_value(const JsonValue& value);

// What stands before the point of a number such as "1.5e3" times ten to the `power`; nullopt if it
// is no number, below 0 or beyond half of 64 bits. `whole_only`: also if something stands behind
// the point then.
std::optional<std::uint64_t> scaled_number(std::string_view text, int power,
                                           bool whole_only = false);

// Errors: kCorruption.
Result<JsonValue> parse_json_object(std::string_view line);

// With the names of its members as this program has them, "term" and "entry_term" for "Term",
// "TERM" and "EntryTerm": Go prints those of a struct so. One that is there in both ways counts as
// it should be. nullopt: there is no other one.
std::optional<JsonValue> with_plain_names(const JsonValue& object);

// What `read` makes of an object whose names may be in other letters. What cannot be with them is
// somebody's own, and passed over.
template <class Read>
auto read_with_any_names(const JsonValue& object, const Read& read) {
  const auto plain = with_plain_names(object);
  if (!plain) return read(object);
  auto out = read(*plain);
  if (out) return out;
  auto as_it_stands = read(object);
  return as_it_stands ? as_it_stands : out;
}

// Whoever was killed while it wrote leaves a line that is right as far as it goes.
bool is_cut_off(std::string_view line);

// A word of ours as its writer meant it: "Leader", "ROLE" and "put." as "leader", "role" and "put".
std::string meant_word(std::string_view text);

// Hands over each line that is neither empty nor a comment behind `#` or `//`. Errors, also those
// of `each`, begin with "line N: ".
Status for_each_line(std::string_view file,
                     const std::function<Status(std::uint64_t, std::string_view)>& each);

// The text as a JSON string with its quotes.
std::string json_text(std::string_view bytes);

// The member of an object, such as "term":7. Beyond 2^53, where many programs round, the same
// stands as a text behind it: "term_text":"9007199254740993".
std::string json_number(std::string_view name, std::uint64_t value);
inline constexpr std::uint64_t kMostExact = 1ull << 53;

}  // namespace check
