// Which send a receipt belongs to, where the lines do not say it with a number of their own.
#pragma once

#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// Gives each message one number in the whole run. Servers that count for themselves use the same
// numbers: then a message is known by its sender, too. A receipt without a number belongs to the
// oldest send without one of that type between the two nodes that says nothing else.
void number_messages(std::vector<TraceRecord>& run);

}  // namespace check
