// Which properties a trace can be checked for, by what it tells at all.
#pragma once

#include <string_view>
#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// Which kinds and fields there are at all.
struct Seen {
  bool leader = false, append = false, commit = false, leader_commit = false, apply = false;
  bool vote = false, durable = false, vote_reply = false, append_reply = false;
  bool config = false;
  bool server = false;  // any line of a server that is more than words to show
};

// A message of that type to somebody who is named.
bool sends(const TraceRecord& record, std::string_view type);
Seen what_is_told(const std::vector<TraceRecord>& trace);

// Takes violations out that rest on nothing that was told, and fills in what was checked and what
// was not, and why. REQUIRES: all violations are in the report.
void say_what_was_checked(const Seen& seen, TraceReport& report);

}  // namespace check
