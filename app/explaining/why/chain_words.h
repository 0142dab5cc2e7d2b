// Puts the result of a walk into words.
#pragma once

#include "app/explaining/why/chain.h"
#include "app/explaining/why/walk.h"

namespace why {

// `keeps_rules` is false if Raft's principles need not hold in this run.
Chain chain_of(Walk& walk, bool keeps_rules);
// A failed expectation is often about the user's latest command, even if that has had no effect. So
// this adds that command's principle, unless a refusal decides.
void recall_last_command(const Past& past, Chain& chain);
void recall_majority(Chain& chain);

}  // namespace why
