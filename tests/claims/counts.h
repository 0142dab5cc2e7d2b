// The claim of the teller's counts, such as "a majority, 2 of 3 voters". It counts for itself, with
// the members that the node had at that very fact.
#pragma once

#include "tests/claims/book.h"

namespace claims {

// True if the words are what the leader can have counted for this commit, or the winner for its
// win.
bool is_true_count(const Said& count, const Record& record, const Fact& fact);

}  // namespace claims
