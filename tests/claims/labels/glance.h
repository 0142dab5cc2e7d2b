// A moment at which the tests read the labels, and what they know about it: the record of the run,
// and trials. Nothing here uses the program's analysis.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "tests/claims/trial.h"

namespace claims {

class Glance {
 public:
  Glance(const Record& whole, const sim::Cluster& shown, const sim::Cluster& at_end)
      : record(whole), cluster(shown), last(at_end), now(shown.position().events) {}

  const Record& record;
  const sim::Cluster& cluster;
  const sim::Cluster& last;  // at the end of the run
  const Event now;

  // What the label stands beside. The code that reads the label sets it.
  struct Subject {
    NodeId node{};
    EntryName entry{};
    std::uint64_t message = 0;
    std::vector<NodeId> island{};
    sim::Instant time{};
    std::uint64_t request = 0;
  };
  Subject about;

  const NodeState& node(NodeId id) const { return record.node(id, now); }
  const NodeState& own() const { return node(about.node); }
  EntryName own_entry(std::uint64_t index) const {
    return {index, record.term_at(about.node, index, now)};
  }
  std::vector<NodeId> nodes_that(const std::function<bool(NodeId)>& fit) const;
  std::vector<NodeId> leaders() const;
  std::vector<NodeId> holders(EntryName entry) const;
  std::vector<NodeId> disks(EntryName entry) const;
  std::uint64_t highest_commit() const;
  // After a violation, Raft promises nothing about the future.
  bool is_broken() const;
  // Returns the fact of this kind about `about.message` up to that event, or null.
  const Fact* message_fact(FactKind kind, Event by) const;

  // Each trial runs only once.
  const trial::Kept& kept(NodeId id);
  const std::set<std::uint64_t>& loses(NodeId id);
  bool commits(NodeId id);
  // True if one of the nodes commits a new entry, or can win an election.
  bool can_act(const std::vector<NodeId>& nodes);
  // The same once held messages are released, and the disks work.
  bool can_act_undelayed(const std::vector<NodeId>& nodes);

 private:
  std::map<NodeId, trial::Kept> kept_;
  std::map<NodeId, std::set<std::uint64_t>> loses_;
  std::map<NodeId, bool> commits_, wins_;
  std::map<std::vector<NodeId>, bool> acts_undelayed_;
};

}  // namespace claims
