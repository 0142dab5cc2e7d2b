// Puts the result of a walk into words.
#pragma once

#include "app/explaining/why/chain.h"
#include "app/explaining/why/walk.h"

namespace why {

// `keeps_rules` is false if Raft's principles need not hold in this run.
Chain chain_of(Walk& walk, bool keeps_rules);

}  // namespace why
