// The state of a session as one JSON object, as `--state` prints it (docs/formats.md).
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/session/session.h"

namespace session {

struct StateOptions {
  std::uint64_t log_tail = 1000;  // print this many of each log's newest entries
};

std::string state_json(Session& session, const StateOptions& options);

}  // namespace session
