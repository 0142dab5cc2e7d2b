#include "app/simulation/analysis/crash.h"

#include <algorithm>
#include <functional>
#include <string>

#include "storage/node_store.h"
#include "storage/sim_disk.h"

namespace analysis {
namespace {

AfterCrash with_survivors(AfterCrash after, const sim::NodeView& node,
                          const std::function<raft::EntryPtr(raft::Index)>& on_disk) {
  raft::Index& index = after.survives;
  index = std::min(node.last, after.last);
  while (index >= std::max(node.first, after.first) &&
         on_disk(index)->term != node.log->entry(index)->term)
    index = raft::previous_index(index);
  return after;
}

std::optional<AfterCrash> crash_in_copy(const sim::Cluster& cluster, const sim::NodeView& node) {
  sim::Cluster copy = cluster.clone();
  if (!copy.execute(sim::Crash{node.id})) return std::nullopt;
  const sim::NodeView& down = *copy.nodes_view().node(node.id);
  if (!down.reason.empty()) return AfterCrash{.damaged = true};
  return with_survivors({false, down.term, down.vote, down.first, down.last, down.applied}, node,
                        [&down](raft::Index index) { return down.log->entry(index); });
}

// True if the disk holds all that was written to it.
bool is_disk_at_rest(const sim::NodeView& node, const std::deque<sim::Fact>& facts) {
  const auto newest = std::find_if(facts.rbegin(), facts.rend(),
                                   [&node](const sim::Fact& fact) { return fact.node == node.id; });
  return node.pending_epochs == 0 && node.disk_fault == sim::DiskFaultKind::kOk &&
         (newest == facts.rend() || !newest->disk_lied);
}

std::optional<AfterCrash> read_resting_disk(const sim::Cluster& cluster,
                                            const sim::NodeView& node) {
  const Result<std::string> bytes = cluster.database(node.id);
  if (!bytes) return std::nullopt;
  storage::SimDisk disk;
  disk.put_file(storage::NodeStore::kFileName, *bytes);
  const auto opened = storage::NodeStore::open(disk, {});
  if (!opened || (*opened)->damage()) return AfterCrash{.damaged = true};
  const storage::NodeStore& store = **opened;
  const auto state = store.initial_state();
  if (!state) return AfterCrash{.damaged = true};
  return with_survivors({false, state->hard_state.term, state->hard_state.vote, store.first_index(),
                         store.last_index(), store.applied()},
                        node, [&store](raft::Index index) { return store.log().at(index); });
}

}  // namespace

std::optional<AfterCrash> after_crash(const sim::Cluster& cluster,
                                      const std::deque<sim::Fact>& facts, raft::NodeId id) {
  const sim::NodeView& node = *cluster.nodes_view().node(id);
  if (cluster.config().program == nullptr) return crash_in_copy(cluster, node);
  if (!is_disk_at_rest(node, facts)) return std::nullopt;
  return read_resting_disk(cluster, node);
}

}  // namespace analysis
