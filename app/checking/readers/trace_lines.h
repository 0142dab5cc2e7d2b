// The lines of one file of a trace as they stand: times as its clock told them, nodes under their
// own numbers or provisional ids, indexes as it counts them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"
#include "app/checking/readers/server_names.h"
#include "app/checking/readers/trace_clock.h"

namespace check {

// An index below 0: the place before the first entry, also where that has the index 0.
inline constexpr raft::Index kBeforeLog{UINT64_MAX};
// A line of this kind says that another run begins; its reason is the name of it.
inline constexpr std::string_view kRunKind = "run";

struct TraceLines {
  std::vector<TraceRecord> records;
  std::vector<std::string> remarks;  // "line N: …"
  TraceClock clock;
};

// For a `from` or `to` that is neither.
Error no_endpoint(std::string_view key, const std::string& found);

// `names`: those of the files before, which it adds to. Errors: kCorruption or kInvalidArgument,
// "line N: …".
Result<TraceLines> read_trace_lines(std::string_view file, ServerNames& names);

}  // namespace check
