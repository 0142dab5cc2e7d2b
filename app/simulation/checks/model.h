// The checks' model of each node, built from facts alone: its term, role and log in memory, and
// what its disk certainly holds. Every check sees the model as it was before the current fact.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/chunked.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/quick_map.h"

namespace check {

using raft::Index;
using raft::NodeId;
using raft::Role;
using raft::Term;

template <class Value>
using ByNode = sim::QuickMap<raft::NodeId, Value, sim::ByValue, 16>;

// Identifies a fact: its id, its node and its time.
struct Source {
  std::uint64_t fact = 0;
  NodeId node;
  sim::Instant at;
};
Source source_of(const sim::Fact& fact);
FactNote note_of(const Source& source, words::Phrase text);

// Returns a text such as "entry 5 (term 2)".
words::Phrase entry_name(Index index, Term term);

// Stands for the content of an entry that a trace shows without it.
inline constexpr std::string_view kUnknownContent = "\xff unknown content";

// No entry has term 0, so that stands for a term that a trace does not give.
inline bool may_be_same(Term a, Term b) { return a == b || a.value == 0 || b.value == 0; }

// Returns true if term, type and content are equal, as far as they are known. The index is not
// compared.
bool same_entry(const raft::EntryPtr& a, const raft::EntryPtr& b);

// A log and its base. The base is the index and term before the first entry: (0, 0), or the last
// entry of a snapshot.
class NodeLog {
 public:
  Index base() const { return base_; }
  Index last() const { return {base_.value + cells_.size()}; }
  bool has(Index index) const { return index > base_ && index <= last(); }
  // Returns 0 if the index is after the last entry or before the base.
  Term term_at(Index index) const;
  // Returns true if the log has an entry with this index and term, or if a snapshot covers the
  // index. An unknown term matches any.
  bool holds(Index index, Term term) const;
  // REQUIRES for at() and source(): has(index).
  const raft::EntryPtr& at(Index index) const { return cells_[place(index)].entry; }
  Source source(Index index) const {
    const Cell& cell = cells_[place(index)];
    return {cell.fact, node_, cell.at};
  }

  // REQUIRES: entry->index is last() + 1, and all sources of one log name the same node.
  void append(raft::EntryPtr entry, const Source& source);
  void truncate_from(Index first);
  void reset(Index base, Term base_term);

 private:
  // Keep this small, because each node keeps two cells per entry (log and disk) for the whole run.
  struct Cell {
    raft::EntryPtr entry;
    std::uint64_t fact = 0;
    sim::Instant at;
  };
  std::uint64_t place(Index index) const { return index.value - base_.value - 1; }

  Index base_;
  Term base_term_;
  NodeId node_;
  sim::Chunked<Cell> cells_;
};

// Returns the note "n1 holds entry 5 (term 2)". REQUIRES: log.has(index).
FactNote holds_note(NodeId node, const NodeLog& log, Index index);

struct NodeModel {
  Term term;
  Role role = Role::kFollower;
  Index commit, applied;
  Source term_source, commit_source, applied_source;  // the facts that last changed each value
  NodeLog log;
  // What the disk certainly holds. After a crash it may hold more, but never less.
  NodeLog disk;
  Term durable_term;
  NodeId durable_vote;
  Index durable_applied;
  Source durable_source;
  bool disk_lied = false;  // it has only said that it holds these
};

class Model {
 public:
  // Returns null until the model has seen a fact of this node.
  const NodeModel* find(NodeId node) const;
  // Like find(), but an unknown node has term 0 and an empty log.
  const NodeModel& node(NodeId node) const;
  void update(const sim::Fact& fact);

 private:
  ByNode<NodeModel> nodes_;
};

inline bool is_start(sim::FactKind kind) {
  return kind == sim::FactKind::kStart || kind == sim::FactKind::kRestart;
}

// Returns true if the fact's term, role, commit index and so on are the current state of its node.
bool tells_state(const sim::Fact& fact);

// Returns true if the fact says that a candidate counted a granted vote. Pre-votes do not count.
inline bool counts_vote(const sim::Fact& fact) {
  return fact.has_core && fact.core.kind == raft::EventKind::kVoteCounted && fact.core.granted &&
         !fact.core.pre_vote;
}

}  // namespace check
