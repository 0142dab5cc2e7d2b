// Reads a trace from a file with one JSON object per line (docs/traces.md).
#pragma once

#include <string_view>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/checking/readers/trace_write.h"
#include "raft/result.h"

namespace check {

// Returns the last run in the file; trace_runs.h returns all. Errors: kCorruption or
// kInvalidArgument, "line N: …".
Result<std::vector<TraceRecord>> read_trace(std::string_view file);

}  // namespace check
