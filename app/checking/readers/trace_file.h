// Writes and reads a trace as a file with one JSON object per line (docs/traces.md).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/checks/trace.h"
#include "app/support/characters/json_writer.h"
#include "raft/result.h"

namespace check {

json::Object trace_line(const sim::Fact& fact);
// Returns the text of trace_line(), without a newline.
std::string write_trace(const sim::Fact& fact);
// Returns the last run in the file; trace_runs.h returns all. Errors: kCorruption or
// kInvalidArgument, "line N: …".
Result<std::vector<TraceRecord>> read_trace(std::string_view file);

}  // namespace check
