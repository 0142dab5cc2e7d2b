// The state of one node at a line of a trace. It holds only what the trace has reported.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/explaining/explain/knowledge.h"
#include "app/simulation/cluster/view.h"

namespace explain {

raft::EntryPtr entry_of(const check::TraceEntry& told);
// Takes a word such as "leader". A learner, or an unknown word, counts as a follower.
raft::Role core_role(std::string_view name);

// The log entries that the trace has reported, without gaps.
class TraceLog final : public sim::LogView {
 public:
  raft::EntryPtr entry(raft::Index index) const override;

  // Stores each entry at its index, and removes the old entries from that index on. Ignores entries
  // that would leave a gap.
  void put(const std::vector<check::TraceEntry>& entries);
  void cut_from(std::uint64_t index);
  void compact_to(std::uint64_t index);
  void clear();
  bool empty() const { return entries_.empty(); }
  std::uint64_t first() const { return first_; }
  std::uint64_t last() const { return first_ + entries_.size() - 1; }

 private:
  std::uint64_t first_ = 1;
  std::vector<raft::EntryPtr> entries_;  // shared between copies
};

struct TraceNode {
  sim::NodeState state = sim::NodeState::kUp;
  bool has_term = false;  // the trace has given `term`, and no election has outdated it
  raft::Term term;
  std::optional<sim::RoleName> role;
  sim::Instant role_since;
  std::optional<raft::NodeId> vote;
  raft::NodeId vote_before_crash;  // in this term; after a crash, `vote` is unknown
  std::optional<std::uint64_t> commit, applied, last, durable;
  // Like `durable`, but it also follows the log at a start, and appends that replace entries.
  std::optional<std::uint64_t> stored;
  // The commit index at the latest line that starts the node or commits, and at the one before.
  std::uint64_t commit_at_line = 0, commit_before = 0;
  const raft::ConfState* config = nullptr;  // points into the line that has reported it
  std::uint64_t snapshot_index = 0;
  raft::Term snapshot_term;
  TraceLog log;
  std::set<raft::NodeId> answered;  // the nodes whose vote replies arrived in this term
  // The node's latest line, and the latest in which it has missed a leader or a majority.
  std::uint64_t last_line = 0, last_alarm = 0;

  void take(const check::TraceRecord& record);
  // The view points into this node, and is valid until the next take().
  sim::NodeView view(raft::NodeId id);
  Knowledge knowledge(raft::NodeId id);

 private:
  void take_log(const check::TraceRecord& record, sim::FactKind kind);
};

using TraceNodes = std::map<raft::NodeId, TraceNode>;

}  // namespace explain
