// The way from an event in a trace of lab.go to the same moment in Delve (docs/lab.md).
#pragma once

#include <optional>

#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/addons/own_raft/trace_run/trace_run.h"

namespace step {

// Returns nullopt unless the trace names its test and its seed, and a server acts in its latest
// event. The command has only a checked name and numbers, since a trace may come from a stranger.
std::optional<DebuggerWay> way_to_lab_debugger(const explain::TraceRun& trace);

// Returns true if the trace names its test and its seed.
bool names_its_seed(const explain::TraceRun& trace);

}  // namespace step
