// The lifelines of the sequence diagram: each node's term, role and state over time, and the times
// in which a client waits.
#pragma once

#include <deque>
#include <map>

#include "app/pictures/desk_picture/sequence_stops.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// A state lasts until the next one begins.
struct LineState {
  StopKey key = 0;
  sim::Instant from{};
  raft::Term term{};  // 0 also if it is not known
  raft::Role role = raft::Role::kFollower;
  sim::NodeState state = sim::NodeState::kUp;
  bool waits = false;  // a client has an open request
};
using Lifeline = std::deque<LineState>;

class Lifelines {
 public:
  // `key` is that of the fact's event. Returns the row's state before the fact.
  LineState see(const sim::Fact& fact, sim::Endpoint row, StopKey key);
  // Forgets the states before `first`, and the clients that have been idle since then. The view
  // gives the line of each node that has not run since then.
  void set_span(StopKey first, const sim::ClusterView& view);

  // REQUIRES: the row is a node of the view, or among clients().
  const Lifeline& of(sim::Endpoint row) const;
  // Each client, with the key of its latest event.
  const std::map<std::uint64_t, StopKey>& clients() const { return clients_; }

 private:
  std::map<sim::Endpoint, Lifeline> lines_, from_view_;
  std::map<std::uint64_t, StopKey> clients_;
};

}  // namespace scene
