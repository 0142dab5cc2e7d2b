// Who holds an entry now, and whether it will stay. entry_history.h adds what only the facts show.
#pragma once

#include <cstdint>
#include <vector>
#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// Returns the term of the entry that any node has ever committed at this index. 0: none is known.
raft::Term committed_term(const ClusterView& view, raft::Index index);
// Returns the highest index that is known to be committed. It does not fall when a node stops.
raft::Index committed_index(const ClusterView& view);

// Returns null if the log does not reach the index, has compacted it, or a trace lacks the entry.
raft::EntryPtr entry_at(const NodeView& node, raft::Index index);
// The same, but null for another entry at that index.
raft::EntryPtr entry_in_log(const NodeView& node, EntryId entry);
// Returns the term at this index of the log, or of the snapshot's last entry. 0: none, or not
// known.
raft::Term term_in_log(const NodeView& node, raft::Index index);
// The same, also inside the snapshot: that holds the committed entries.
raft::Term term_at(const ClusterView& view, const NodeView& node, raft::Index index);
// True if `a` would refuse `b` its vote (§5.4.1).
bool has_newer_log(const NodeView& a, const NodeView& b);

enum class Copy : std::uint8_t {
  kNone,
  kNotKnown,
  kInMemory,
  kInLog,   // a trace does not report whether it is stored
  kStored,  // in the log or in the snapshot
};
Copy copy_at(const ClusterView& view, const NodeView& node, EntryId entry);

struct Holders {
  Nodes all;
  Nodes stored, in_memory;  // parts of `all`
  Nodes not_known;
};
Holders holders_of(const ClusterView& view, EntryId entry);

// An entry that is in a log, and that no node has committed.
struct OpenEntry {
  raft::EntryPtr entry{};
  Nodes holders{};
  std::size_t disks = 0;
};
// Returns them by index and term.
std::vector<OpenEntry> open_entries(const ClusterView& view);

// Whether a leader will remove a node's entry. What follows a removed entry goes with it.
enum class Threat : std::uint8_t {
  kNone,
  kRival,   // the leader's log differs, but may still lose
  kDoomed,  // a committed entry differs
};
// `leader` may be null if there is none.
Threat threat_to(const NodeView& node, raft::Index index, const NodeView* leader);

}  // namespace analysis
