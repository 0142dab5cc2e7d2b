// Reads the lines of one trace file without renumbering anything. Times, node numbers and indexes
// stay as the file has them, and named nodes get provisional ids.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"
#include "app/checking/readers/server_names.h"
#include "app/checking/readers/trace_clock.h"

namespace check {

// Stands for a negative index: the position before the first entry, even if that entry has index 0.
inline constexpr raft::Index kBeforeLog{UINT64_MAX};
// A line of this kind begins a new run. Its `reason` is the name of the run.
inline constexpr std::string_view kRunKind = "run";

struct TraceLines {
  std::vector<TraceRecord> records;
  std::vector<std::string> remarks;  // "line N: …"
  TraceClock clock;
};

// Returns the kind of fact that traces call `word`, or nullopt.
std::optional<sim::FactKind> fact_kind_of(std::string_view word);

// Returns the error for a `from` or `to` that is neither a node nor a client.
Error no_endpoint(std::string_view key, const std::string& found);

// `names` holds the server names of earlier files, and this call adds to it. Errors: kCorruption or
// kInvalidArgument, "line N: …".
Result<TraceLines> read_trace_lines(std::string_view file, ServerNames& names);

}  // namespace check
