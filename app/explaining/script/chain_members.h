// Follows the voters, and the size of a majority, back to the changes of members.
#pragma once

#include "app/explaining/script/chain.h"

namespace script {

// If the node reaches no majority, tells what that majority is. `node` may be null: then no node
// must reach one. Returns false if a majority is reached.
bool tell_missing_majority(Chain& chain, const sim::NodeView* node);
// Tells the latest change of members at the node, and a change that a leader has refused.
void tell_members(Chain& chain, raft::NodeId node);
void recall_learners(Chain& chain);

}  // namespace script
