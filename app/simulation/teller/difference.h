// Describes where the user's own core differs from Raft's rules.
#pragma once

#include "app/simulation/teller/narrate.h"
#include "kv/difference.h"

namespace words {

// Describes a difference, such as "your n3 votes for n1; the reference core refuses". The result
// also gives the reference core's reason and the section of the paper.
Narration difference_words(raft::NodeId node, const kv::Difference& difference);

}  // namespace words
