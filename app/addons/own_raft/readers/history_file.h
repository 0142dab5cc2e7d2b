// Reads a history from a file with one operation per line (docs/traces.md).
#pragma once

#include <string_view>

#include "app/checking/readers/history_write.h"
#include "raft/result.h"

namespace check {

// Also reads Jepsen's format. Unknown fields are ignored. Errors: kCorruption or kInvalidArgument,
// "line N: …".
Result<History> read_history(std::string_view file);

}  // namespace check
