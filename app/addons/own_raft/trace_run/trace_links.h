// Links the lines of a trace: a message's way, the request that a reply answers, and the input that
// led to a message. Lines are counted from 1, as in TraceRun. A link is 0 if the trace leaves it
// open.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"

namespace explain {

struct LineLinks {
  std::size_t send = 0;     // of a receive, drop or duplicate: the line that sent the message
  std::size_t end = 0;      // of a send: its receive or drop
  std::size_t request = 0;  // of a reply's send: the receive of the request that it answers
  std::size_t input = 0;    // of a send: the receive that led to it
};

// `causes` has each line's cause, or 0. The result has one item for each line.
std::vector<LineLinks> link_lines(const std::vector<check::TraceRecord>& lines,
                                  const std::vector<std::uint64_t>& causes);

}  // namespace explain
