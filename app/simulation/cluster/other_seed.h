// Lets a running cluster go on with another seed, for experiments. Delays, losses, election
// timeouts and crashes then draw from that seed. Running clients and running own cores keep their
// generators. No recording can repeat such a run.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "raft/rng.h"

namespace sim {

class OtherSeed {
 public:
  // The cluster must outlive this object.
  OtherSeed(Cluster& cluster, std::uint64_t seed);
  // Call it after each event. It replaces the timeouts that cores have drawn from their own
  // generators.
  void redraw_timeouts();
  // From now on these nodes draw the shortest election timeout, and the others a longer one.
  void favour(std::vector<NodeId> nodes);

 private:
  Cluster::State& state_;
  raft::Rng timeouts_;
  std::vector<NodeId> favoured_;
  std::map<NodeId, std::uint64_t> generators_;  // the state of each core's
};

}  // namespace sim
