// Predicts what a node's disk would hold if the node lost power now.
#pragma once

#include <deque>
#include <optional>

#include "app/simulation/analysis/crash.h"
#include "app/simulation/cluster/cluster.h"

namespace explain {

// Crashes the node in a copy of the cluster, so the result is exactly that of `crash`. The cost
// grows with the database. A copy shares an own core's process, and must not end it. So with an own
// core, the result is not known (nullopt) while the disk writes or has a fault.
// `facts` are the run's latest. REQUIRES: the node is up or paused.
std::optional<analysis::AfterCrash> crash_forecast(const sim::Cluster& cluster,
                                                   const std::deque<sim::Fact>& facts,
                                                   raft::NodeId id);

}  // namespace explain
