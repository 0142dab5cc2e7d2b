// Decides which properties a trace can be checked for, from the kinds of line that it has.
#pragma once

#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// The kinds and fields that occur anywhere in a trace.
struct Seen {
  bool leader = false, append = false, commit = false, leader_commit = false, apply = false;
  bool vote = false, durable = false, vote_reply = false, append_reply = false;
  bool config = false;
  bool server = false;  // some server has a line, not counting notes in term 0
};

// Returns true if the line sends a message of this type and names the receiver.
bool sends(const TraceRecord& record, std::string_view type);
Seen what_is_seen(const std::vector<TraceRecord>& trace);

// Removes violations that the trace has no evidence for. Then lists the checked properties, and the
// unchecked ones with a reason. REQUIRES: all violations are in the report.
void say_what_was_checked(const Seen& seen, TraceReport& report);

}  // namespace check
