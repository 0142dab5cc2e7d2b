// A copy of what sentences and questions need to know about one moment of a run.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/outlook.h"
#include "app/simulation/session/session.h"

namespace story {

using analysis::OpenEntry;
// Returns "5:2", as predicates name it.
std::string id_of(const OpenEntry& open);

struct Moment {
  sim::ClusterView view{};  // its nodes have no logs and no rows
  std::vector<OpenEntry> open{};
  sim::CommittedTerms committed{};
  std::map<raft::NodeId, std::pair<raft::Term, raft::Index>> last_entries{};
  std::size_t majority = 0;  // 0 unless all nodes are voters, in a configuration that is not joint
  analysis::Outlook election{};
  std::map<raft::NodeId, analysis::Outlook> commits{};  // of each leader

  const OpenEntry* find(const raft::Entry& entry) const;
  bool is_committed(const raft::Entry& entry) const;
  // The nodes that take themselves for leaders, the one with the highest term last.
  std::vector<const sim::NodeView*> leaders() const;
};

// Moves the session there. Errors: those of Session::seek().
Result<Moment> moment_at(session::Session& session, const sim::Position& at);

}  // namespace story
