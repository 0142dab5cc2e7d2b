// Predicts what a node's disk would hold if the node lost power now.
#pragma once

#include <optional>

#include "app/simulation/analysis/crash.h"
#include "app/simulation/cluster/cluster.h"

namespace explain {

// Crashes the node in a copy of the cluster, so the result is exactly that of `crash`. The cost
// grows with the database. With an own core the result is not known (nullopt), because the copy
// would end the user's process. REQUIRES: the node is up or paused.
std::optional<analysis::AfterCrash> crash_forecast(const sim::Cluster& cluster, raft::NodeId id);

}  // namespace explain
