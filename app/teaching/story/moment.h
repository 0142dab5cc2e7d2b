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
};

// Moves the session there. Errors: those of Session::seek().
Result<Moment> moment_at(session::Session& session, const sim::Position& at);

}  // namespace story
