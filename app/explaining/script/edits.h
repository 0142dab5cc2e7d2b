// The changes that buttons make to a scenario's text. Each keeps the comments, the spacing and the
// line ends. `played` is always the run of `text`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/script/cure.h"
#include "app/explaining/script/played.h"
#include "raft/result.h"

namespace script {

struct Inserted {
  std::string text{};
  std::size_t first = 0, last = 0;  // where the given lines are in `text`
};

// Inserts the lines so that they run at the position `at`.
// - A wait around `at` is split, in a way that keeps the run's digest.
// - After the last line, a wait leads to `at`. After a failure, that wait and the new lines come
//   before the failed line, because they would not run otherwise.
// - Later lines keep their meaning: `r2` gets its new number, and `m12` its type and link.
// Lines such as `expect` take no time, so several can end at `at`. The new lines follow the line
// `after` if it is one of these, and otherwise the last one that has passed.
// Errors: kInvalidArgument if a line does not parse, or belongs in the header; kUnavailable if no
// line can run at `at`.
Result<Inserted> insert_lines(std::string_view text, const Played& played, const sim::Position& at,
                              const std::vector<std::string>& lines, std::size_t after = 0);

// Returns the beginning of the text that runs up to `at`, for a branch that forks there.
std::string cut_at(std::string_view text, const Played& played, const sim::Position& at);

struct LeftOut {
  std::string text{};
  // The first line that mentions the request of the omitted line, or 0. Such a mention gets a
  // number that no request has, so that it cannot come true through another request.
  std::size_t orphan = 0;
  std::vector<std::size_t> repairs{};  // the lines that went with it
  bool needs_repairs_gone = false;     // one of them is impossible without the line
};
// Turns the line into a comment, together with the lines that repair only its fault. It renumbers
// the mentions of later requests. All lines keep their numbers. `played.session` may be null, but
// it shows what `crash leader` has done, and how many requests `clients` makes afterwards.
LeftOut leave_out(std::string_view text, const Played& played, std::size_t line);

// Changes the `seed` line, or adds one before the first line that is no comment.
std::string with_seed(std::string_view text, std::uint64_t seed);
// Adds the lines that switch the cure's options on, at the end of the header.
std::string with_cure(std::string_view text, Cure cure);

}  // namespace script
