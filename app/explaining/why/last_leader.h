// Says what ended the latest leadership: a crash, check-quorum, its disk, or another node's term.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Adds clauses and events to the answer. It adds nothing if the facts know no leader.
void tell_end_of_last_leader(const Moment& moment, Answer& answer);

}  // namespace why
