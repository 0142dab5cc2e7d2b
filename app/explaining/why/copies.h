// Where an entry stands on its way from the leader to a node and back.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns the term of the node's entry at this index, also if it is compacted. 0: it has none.
raft::Term term_at(const Moment& moment, const NodeView& node, raft::Index index);
// True if the entry is in the node's log or snapshot, even if only in memory.
bool has_entry(const Moment& moment, const NodeView& node, EntryId entry);
// Returns null for the leader itself, for a node that is no member, and if the core does not say.
const raft::Progress* progress_of(const NodeView& leader, NodeId node);
// True if the leader counts the node's copy of its entry at this index.
bool counts_copy(const NodeView& leader, NodeId node, raft::Index index);

// `leader` holds the entry, or is null if no leader does.
NodeLine copy_line(const Moment& moment, const NodeView* leader, const NodeView& node,
                   EntryId entry);
std::vector<NodeLine> copy_lines(const Moment& moment, const NodeView* leader, EntryId entry);

}  // namespace why
