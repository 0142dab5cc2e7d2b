// Describes where the user's own core differs from Raft's rules.
#pragma once

#include "app/support/words/narrate.h"
#include "kv/difference.h"

namespace words {

// Describes a difference, with reason and rule: "your n3 votes for n1; the reference core refuses".
Narration difference_words(raft::NodeId node, const kv::Difference& difference);

}  // namespace words
