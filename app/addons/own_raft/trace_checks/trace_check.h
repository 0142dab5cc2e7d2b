// Checks the trace of any Raft implementation.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/checks/trace.h"

namespace check {

// Returns the first value of `first_server` in the trace, if there is one.
std::optional<std::uint64_t> first_server_of(const std::vector<TraceRecord>& trace);

inline bool is_term_certain(const TraceRecord& record) {
  return !record.term_guessed && !record.term_unknown;
}

// Returns true if the line shows its node as candidate or leader. Such a node has voted for itself
// in that term.
bool implies_own_vote(const TraceRecord& record);

// Runs the checks over the trace, line by line. Where information is missing, they assume that the
// nodes behaved correctly. Without `durable` lines, for example, everything counts as stored at
// once.
TraceReport check_trace(const std::vector<TraceRecord>& trace);

}  // namespace check
