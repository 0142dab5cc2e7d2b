// The state of a session as one JSON object (docs/formats.md): what `--state` prints.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/checking/readers/json_lines.h"
#include "app/simulation/session/session.h"

namespace session {

struct StateOptions {
  std::uint64_t log_tail = 1000;  // entries of each log, the newest
};

std::string state_json(Session& session, const StateOptions& options);

// A JSON string with its quotes: bytes outside UTF-8 stand as \xHH, a backslash as \\. What nobody
// sees is escaped.
std::string json_string(std::string_view bytes);
// A JSON text that says the same, with control characters and marks of direction as \uHHHH.
std::string without_unseen(std::string_view json);

using check::json_number;
// "seed":7,"seed_text":"7": a seed may be any number of 64 bits, so its text is always there.
std::string json_seed(std::uint64_t seed);

}  // namespace session
