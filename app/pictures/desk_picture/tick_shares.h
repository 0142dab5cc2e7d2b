// Interpolates the election timers between two ticks, so that their arcs move smoothly.
#pragma once

#include <cstdint>
#include <map>

#include "app/simulation/cluster/view.h"

namespace scene {

class TickShares {
 public:
  // Call once per frame.
  void follow(const sim::ClusterView& view);
  // Call after a jump in time.
  void forget() { ticked_.clear(); }
  // For each node, the fraction of a tick that has passed since its last tick.
  const std::map<raft::NodeId, float>& shares() const { return shares_; }

 private:
  struct Ticked {
    std::uint64_t elapsed = 0;
    sim::Instant at;
  };
  std::map<raft::NodeId, Ticked> ticked_;
  std::map<raft::NodeId, float> shares_;
};

}  // namespace scene
