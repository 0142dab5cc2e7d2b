#include "app/explaining/explain/crash_forecast.h"

#include <string>

#include "storage/node_store.h"
#include "storage/sim_disk.h"

namespace explain {
namespace {

class RestingLog final : public sim::LogView {
 public:
  explicit RestingLog(const storage::NodeStore& store) : store_(store) {}
  raft::EntryPtr entry(raft::Index index) const override { return store_.log().at(index); }

 private:
  const storage::NodeStore& store_;
};

analysis::AfterCrash read_resting_disk(const sim::NodeView& node, const std::string& database) {
  storage::SimDisk disk;
  disk.put_file(storage::NodeStore::kFileName, database);
  const auto opened = storage::NodeStore::open(disk, {});
  if (!opened || (*opened)->damage()) return {.damaged = true};
  const storage::NodeStore& store = **opened;
  const auto state = store.initial_state();
  if (!state) return {.damaged = true};
  const RestingLog log(store);
  sim::NodeView down;
  down.term = state->hard_state.term;
  down.vote = state->hard_state.vote;
  down.first = store.first_index();
  down.last = store.last_index();
  down.applied = store.applied();
  down.log = &log;
  return analysis::after_crash(node, down);
}

}  // namespace

std::optional<analysis::AfterCrash> crash_forecast(const sim::Cluster& cluster,
                                                   const std::deque<sim::Fact>& facts,
                                                   raft::NodeId id) {
  const sim::NodeView& node = *cluster.nodes_view().node(id);
  if (cluster.config().program == nullptr) {
    sim::Cluster copy = cluster.clone();
    if (!copy.execute(sim::Crash{id})) return std::nullopt;
    return analysis::after_crash(node, *copy.nodes_view().node(id));
  }
  if (!analysis::is_disk_at_rest(node, facts)) return std::nullopt;
  const Result<std::string> database = cluster.database(id);
  if (!database) return std::nullopt;
  return read_resting_disk(node, *database);
}

}  // namespace explain
