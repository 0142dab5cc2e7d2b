// Matches receive lines with send lines, for traces that have no unique message numbers.
#pragma once

#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// Gives each message a number that is unique in the run. If each server numbers its own messages, a
// message is identified by sender and number. A receive line without a number is matched with the
// oldest unnumbered send that has the same type and nodes and does not contradict it.
void number_messages(std::vector<TraceRecord>& run);

}  // namespace check
