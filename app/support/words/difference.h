// Describes where the user's own core differs from Raft's rules.
#pragma once

#include "app/support/words/narrate.h"
#include "kv/difference.h"

namespace words {

// "your n3 votes for n1; the reference core refuses", with the reference core's reason and the
// rule.
Narration difference_words(raft::NodeId node, const kv::Difference& difference);

}  // namespace words
