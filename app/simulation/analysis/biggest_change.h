// The biggest change between two moments of a run. It is still so at the later moment: a leader
// that came and went in between is not named.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

struct BiggestChange {
  // The least comes first.
  enum class Kind : std::uint8_t {
    kNothing,
    kAnswer,     // the request `number` has ended
    kStores,     // the node has stored its log up to `number`
    kApplies,    // the node has applied its log up to `number`
    kNodeTerm,   // the node has entered the term `number`
    kVotes,      // the node has voted for the node `number`
    kAppends,    // the node's log now ends with `entry`
    kLearns,     // the node's commit index has risen to `number`
    kTerm,       // the highest term has risen to `number`
    kCandidate,  // the node asks for votes or pre-votes
    kCommit,     // the entries up to `number` are committed
    kCompacts,
    kSnapshot,  // the node has installed one
    kStepsDown,
    kLeads,
    kLost,  // a user's write in `entry` has left all logs, and cannot be committed any more
    kUp,
    kPaused,
    kDown,
    kHalted,
  };
  Kind kind = Kind::kNothing;
  Nodes nodes{};  // all nodes that have changed in this way, with the same number or entry
  std::uint64_t number = 0;
  raft::EntryPtr entry{};
};

// Both views need only the nodes.
class ChangeWatch {
 public:
  explicit ChangeWatch(const ClusterView& earlier);
  // Takes each fact since then.
  void see(const Fact& fact);
  BiggestChange biggest(const ClusterView& now) const;
  // True if a node did not carry out a command.
  bool saw_refusal() const { return refusal_; }

 private:
  struct Before {
    NodeId id;
    sim::NodeState state = sim::NodeState::kUp;
    sim::RoleName role = sim::RoleName::kNone;
    raft::Term term;
    NodeId vote;
    raft::Index commit, applied, durable, snapshot;
    EntryId last;
  };
  BiggestChange change_of_node(const Before& before, const NodeView& node, NodeId leader) const;
  raft::EntryPtr lost_write(const ClusterView& now) const;

  std::vector<Before> nodes_;
  raft::Term term_;
  raft::Index committed_;
  std::vector<raft::EntryPtr> open_;  // users' writes that were in a log, and were not committed
  std::uint16_t installed_ = 0;       // the set of nodes that have installed a snapshot
  std::uint64_t answered_ = 0;
  bool refusal_ = false;
};

// True if the client of this lost entry will not send its write again, and no other try of it has
// taken effect.
bool is_lost_for_good(const sim::Requests& requests, const raft::Entry& entry);

}  // namespace analysis
