#include "app/explaining/explain/crash_forecast.h"

namespace explain {

std::optional<analysis::AfterCrash> crash_forecast(const sim::Cluster& cluster, raft::NodeId id) {
  if (cluster.config().program != nullptr) return std::nullopt;
  sim::Cluster copy = cluster.clone();
  if (!copy.execute(sim::Crash{id})) return std::nullopt;
  return analysis::after_crash(*cluster.nodes_view().node(id), *copy.nodes_view().node(id));
}

}  // namespace explain
