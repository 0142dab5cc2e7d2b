// Says what ended the latest leadership: a crash, check-quorum, its disk, or another node's term.
// And it says who began a term.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Adds clauses and events to the answer. It adds nothing if the facts know no leader.
void tell_end_of_last_leader(const Moment& moment, Answer& answer);
// Says who began the term that a node has taken in `change`, and when that node had last heard from
// a leader.
void tell_origin_of_term(const Moment& moment, const Fact& change, Answer& answer);

}  // namespace why
