// Follows a term, a role or a vote back to the election that has made it.
#pragma once

#include "app/explaining/script/chain.h"

namespace script {

// Tells how the node's term has risen above `expected`.
void tell_high_term(Chain& chain, const sim::NodeView& node, raft::Term expected);
// Tells why it has not risen further.
void tell_low_term(Chain& chain, const sim::NodeView& node);
// `expected` may be no node.
void tell_vote(Chain& chain, const sim::NodeView& node, raft::NodeId expected);
// Tells how the node has become the leader, or why it still is one.
void tell_leading(Chain& chain, const sim::NodeView& node);
// Tells how the node has lost its leadership or its election.
void tell_not_leading(Chain& chain, const sim::NodeView& node);
// Tells why the node is a candidate, or why it is none.
void tell_campaigning(Chain& chain, const sim::NodeView& node);
// Recalls that followers wait for their election timers.
void recall_timeout(Chain& chain);

}  // namespace script
