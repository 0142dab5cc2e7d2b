// What became of an entry, and who knows that. These answers need the latest facts.
#pragma once

#include <vector>
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/moment.h"

namespace analysis {

// Like term_at() of a view. After a broken rule, the facts show which entry a snapshot has taken
// in.
raft::Term term_at(const Moment& moment, const NodeView& node, raft::Index index);
// True if the entry is in the node's log or snapshot, even if only in memory.
bool has_entry(const Moment& moment, const NodeView& node, EntryId entry);
// True if the two are known to have different commands.
bool commands_differ(const Moment& moment, const raft::Entry& a, const raft::Entry& b);
// True if logs have different commands under this name. That takes two leaders in one term.
bool is_ambiguous(const Moment& moment, EntryId entry);
// Returns the newest leader if it has the entry, or else null.
const NodeView* leader_with(const Moment& moment, EntryId entry);
// True if no log, disk or message has the entry.
bool is_gone(const Moment& moment, EntryId entry);
// Returns the latest fact in which a node appended the entry, or null.
const Fact* appending_of(const Moment& moment, EntryId entry);

struct Commit {
  EntryId entry;
  const Fact* fact = nullptr;  // its first commit; null if the facts do not reach back that far
};
// Returns the entries that were committed at this index, oldest first. Two are a violation.
std::vector<Commit> commits_at(const Moment& moment, raft::Index index);
// True if some entry is committed there, even if only a snapshot shows that.
bool is_committed(const Moment& moment, raft::Index index);

// Returns null for the leader itself, for a node that is no member, and if the core does not say.
const raft::Progress* progress_of(const NodeView& leader, NodeId node);
// True if the leader counts the node's copy of its entry at this index.
// If the leader does not report that, the acknowledgements that have reached it count.
bool counts_copy(const Moment& moment, const NodeView& leader, NodeId node, raft::Index index);
// False if neither the leader nor the facts say which copies of the entry it knows of.
bool knows_copies(const Moment& moment, const NodeView& leader, EntryId entry);

}  // namespace analysis
