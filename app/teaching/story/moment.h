// A copy of what sentences and questions need to know about one moment of a run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"

namespace story {

// An entry that is in a log, and that no node has committed.
struct OpenEntry {
  raft::EntryPtr entry{};
  std::vector<raft::NodeId> holders{};
  std::size_t disks = 0;
  // Returns "5:2", as predicates name it.
  std::string id() const;
};

// The voters that a node can talk to in both directions, itself included.
struct Reach {
  std::size_t count = 0, of = 0;  // `of` is 0 in a joint configuration
  bool majority = false;
};

struct Moment {
  sim::ClusterView view{};  // its nodes have no logs and no rows
  std::vector<OpenEntry> open{};
  sim::CommittedTerms committed{};
  std::map<raft::NodeId, std::pair<raft::Term, raft::Index>> last_entries{};
  std::size_t majority = 0;  // 0 unless all nodes are voters, in a configuration that is not joint

  const OpenEntry* find(const raft::Entry& entry) const;
  bool is_committed(const raft::Entry& entry) const;
  // The nodes that act as leaders, the one with the highest term last.
  std::vector<const sim::NodeView*> leaders() const;
  // True if both nodes run, and no link between them is cut.
  bool can_talk(raft::NodeId one, raft::NodeId other) const;
  Reach reach_of(const sim::NodeView& node) const;
  // True if some voter reaches a majority.
  bool can_elect() const;
};

// Moves the session there. Errors: those of Session::seek().
Result<Moment> moment_at(session::Session& session, const sim::Position& at);

}  // namespace story
