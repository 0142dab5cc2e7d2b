// What the logs hold, now and earlier in the run, and when their entries were committed.
#pragma once

#include <vector>

#include "app/explaining/why/moment.h"

namespace why {

// Returns the term of the node's entry at this index, also if it is compacted. 0: it has none.
raft::Term term_at(const Moment& moment, const NodeView& node, raft::Index index);
// True if the entry is in the node's log or snapshot, even if only in memory.
bool has_entry(const Moment& moment, const NodeView& node, EntryId entry);
// Returns null if the node lacks the entry, or has compacted it.
raft::EntryPtr entry_in_log(const NodeView& node, EntryId entry);
// True if logs have different commands under this name. That takes two leaders in one term.
bool is_ambiguous(const Moment& moment, EntryId entry);
// True if `a` would refuse `b` its vote (§5.4.1).
bool has_newer_log(const Moment& moment, const NodeView& a, const NodeView& b);
// Returns the newest leader if it has the entry, or else null.
const NodeView* leader_with(const Moment& moment, EntryId entry);
// Describes the entry's command. It is empty if a trace does not report that.
Phrase content_words(const Moment& moment, const raft::Entry& entry);
// True if the two are known to have different commands.
bool commands_differ(const Moment& moment, const raft::Entry& a, const raft::Entry& b);
// Names the entry with its command, if any log still has that: "entry 4:3 (put x=1, …)".
Phrase entry_name(const Moment& moment, EntryId entry);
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

}  // namespace why
