// Follows an entry, or the size of a log, back to the appends, elections and commits behind it.
#pragma once

#include <cstdint>

#include "app/explaining/script/chain.h"

namespace script {

// Tells what became of the entry. If it was removed, the removal at `node` is preferred. That may
// be no node.
void tell_entry(Chain& chain, analysis::EntryId entry, raft::NodeId node);
// Tells of the entry's append, and of a fault that kept it from the node up to this event.
void tell_missed_entry(Chain& chain, analysis::EntryId entry, raft::NodeId node,
                       std::uint64_t until);
// Tells where the node's entries after `expected` and up to `actual` come from.
void tell_surplus(Chain& chain, const sim::NodeView& node, raft::Index expected,
                  raft::Index actual);
// Tells how the node has lost an entry beyond the end of its log, if it ever had one.
void tell_short_log(Chain& chain, const sim::NodeView& node);
// Tells why the node's commit index is behind, if a restart or the way of the news explains that.
void tell_late_commit(Chain& chain, const sim::NodeView& node);
// Tells how the start of the node's log has gone, if it has.
void tell_compaction(Chain& chain, const sim::NodeView& node);
// Tells which line or option has led to the compaction in this fact. It ignores other facts.
void tell_why_compacted(Chain& chain, const sim::Fact& compaction);
// Tells why the latest snapshot was sent. No node stands for any.
void tell_snapshot(Chain& chain, raft::NodeId from, raft::NodeId to);

}  // namespace script
