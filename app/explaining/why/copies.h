// Where an entry stands on its way from the leader to a node and back.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns null for the leader itself, for a node that is no member, and if the core does not say.
const raft::Progress* progress_of(const NodeView& leader, NodeId node);
// True if the leader counts the node's copy of its entry at this index.
bool counts_copy(const NodeView& leader, NodeId node, raft::Index index);

// REQUIRES: the node's term is higher than the leader's.
NodeLine in_newer_term(const Moment& moment, const NodeView& leader, const NodeView& node);
// `leader` holds the entry, or is null if no leader does.
NodeLine copy_line(const Moment& moment, const NodeView* leader, const NodeView& node,
                   EntryId entry);
// The line of each node. It says if a copy does not count.
std::vector<NodeLine> copy_lines(const Moment& moment, const NodeView* leader, EntryId entry);

}  // namespace why
