// The state of a session as one JSON object, as `--state` prints it (docs/formats.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/simulation/session/session.h"
#include "app/support/characters/json_text.h"

namespace session {

struct StateOptions {
  std::uint64_t log_tail = 1000;  // print this many of each log's newest entries
};

std::string state_json(Session& session, const StateOptions& options);

// Returns a quoted JSON string. Invalid UTF-8 becomes \xHH, a backslash becomes \\, and invisible
// characters are escaped.
std::string json_string(std::string_view bytes);
// Escapes control characters and direction marks in a JSON text as \uHHHH.
std::string without_unseen(std::string_view json);

using characters::json_number;
// Returns the seed as two JSON fields, such as "seed":7,"seed_text":"7". The string is needed
// because some JSON readers round 64-bit numbers.
std::string json_seed(std::uint64_t seed);

}  // namespace session
