// Checks the invariants on which the safety of our own core rests (docs/raft.md). Each fires as
// soon as its invariant is broken, before a crash or a read turns that into a wrong answer.
//   membership           No write leaves two changes of members above the stored commit index.
//   leader-completeness  No leader holds a lease while an entry of a newer term is committed.
//   disk-log-matching    A damaged log is whole exactly when raft::ends_damage() says so.
//   linearizability      `read-index` returns at least the highest commit index at its call.
// Another Raft may be right without them, so they are off until start().
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "app/simulation/checks/model.h"
#include "app/simulation/cluster/view.h"
#include "raft/storage.h"

namespace check {

class InvariantChecks {
 public:
  // REQUIRES: no fact with a change of members or a commit has arrived yet.
  void start(const sim::ClusterConfig& config);
  // Ends the checks whose assumptions the command breaks. `config` is the one after the command.
  void after_command(const sim::Command& command, const sim::ClusterConfig& config);
  void on_fact(const sim::Fact& fact, Findings& reported);
  void after_event(const sim::ClusterView& view, const Model& model, Findings& reported);

 private:
  struct Commit {
    Index index;
    Term term;  // the term of the node that has committed
    Source source;
  };
  struct Damage {
    raft::LogEnd lost;
    Source found;
    bool is_refilled = false;  // the log in memory has reached an entry that ends the damage
    bool is_reported = false;
    Index stored_end{};  // such an entry that is on the disk; 0: none yet
  };

  void stored(const sim::Fact& write, Findings& findings);
  void refilled(NodeId node, raft::LogEnd reached);
  void requested(const sim::Fact& fact, Findings& findings);
  void check_lease(const sim::ClusterView& view, const sim::NodeView& leader, Findings& findings);
  void check_damage(const sim::ClusterView& view, const sim::NodeView& node, const Model& model,
                    Findings& findings);

  bool on_ = false;
  bool reports_ = false;  // otherwise the checks only follow the run
  Findings unreported_;
  bool clocks_agree_ = true;
  Commit highest_;  // the highest commit index of any node so far
  Commit newest_;   // the first commit of the leader with the highest term
  Term reported_lease_;
  std::map<NodeId, std::vector<Index>> changes_;  // the changes of members on each disk, ascending
  std::map<NodeId, Damage> damages_;
  std::map<std::uint64_t, Commit> reads_;  // `highest_` at the call of each open `read-index`
};

}  // namespace check
