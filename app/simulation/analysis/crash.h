// What a node's disk would hold if the node lost power now.
#pragma once

#include <deque>
#include <optional>

#include "app/simulation/cluster/cluster.h"

namespace analysis {

struct AfterCrash {
  bool damaged = false;  // the database could not be read in full; the other fields are then unset
  raft::Term term{};
  raft::NodeId vote{};
  raft::Index first{1}, last{};  // the range of the log
  raft::Index applied{};         // the keys are as this entry has left them
  // The entries that the node has now survive up to here. Later ones on the disk are older entries,
  // which the node has replaced only in its memory.
  raft::Index survives{};
};

// Crashes the node in a copy of the cluster, so the result is exactly that of `crash`. The cost
// grows with the database. A copy shares an own core's process, and must not end it. So with an own
// core, the result is not known (nullopt) while the disk writes or is faulty.
// `facts` are the run's latest. REQUIRES: the node is up or paused.
std::optional<AfterCrash> after_crash(const sim::Cluster& cluster,
                                      const std::deque<sim::Fact>& facts, raft::NodeId id);

}  // namespace analysis
