// Reads the lines of one trace file without renumbering anything. Times, node numbers and indexes
// stay as the file has them, and named nodes get provisional ids.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/addons/own_raft/readers/server_names.h"
#include "app/addons/own_raft/readers/trace_clock.h"
#include "app/addons/own_raft/trace_checks/packed_trace.h"

namespace check {

// Stands for a negative index: the position before the first entry, even if that entry has index 0.
inline constexpr raft::Index kBeforeLog{UINT64_MAX};
// A line of this kind begins a new run. Its `reason` is the name of the run.
inline constexpr std::string_view kRunKind = "run";

struct TraceLines {
  PackedTrace records;
  std::vector<std::string> remarks;  // "line N: …"
  TraceClock clock;
  std::uint64_t count = 0;  // of all lines so far, even empty ones
};

// Returns the kind of fact that traces call `word`, or nullopt.
std::optional<sim::FactKind> fact_kind_of(std::string_view word);

// Returns the error for a `from` or `to` that is neither a node nor a client.
Error no_endpoint(std::string_view key, const std::string& found);

// Whether to keep TraceRecord::json, which only those need who show or write a trace.
enum class Originals : std::uint8_t { kKeep, kDrop };

// Adds a part of a file to `out`. Each part but the last must end with a line. `names` holds the
// server names of earlier parts and files, and this call adds to it. Errors: kCorruption or
// kInvalidArgument, "line N: …".
Status read_trace_lines(std::string_view part, Originals originals, ServerNames& names,
                        TraceLines& out);

// A file may begin with lines that have no time, such as a test's title. If it has a wall clock,
// this gives them the first time that appears in the file, instead of tick 0.
void give_time_to_first_lines(TraceLines& lines);

}  // namespace check
