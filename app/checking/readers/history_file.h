// Writes and reads a history as a file with one operation per line (docs/traces.md).
#pragma once

#include <string>
#include <string_view>

#include "app/simulation/checks/history.h"
#include "raft/result.h"

namespace check {

std::string write_history(const History& history);
// Also reads Jepsen's format. Unknown fields are ignored. Errors: kCorruption or kInvalidArgument,
// "line N: …".
Result<History> read_history(std::string_view file);

}  // namespace check
