// With `set apply-latency`, the committed entries of each Ready wait that long. Applying them is
// then an event of its own. Batches wait side by side, and are applied in the order of the log.
#include <algorithm>

#include "app/simulation/cluster/cluster_state.h"

namespace sim {

Duration Cluster::State::apply_latency_of(NodeId id) const {
  return config.program ? Duration{} : options_of(id).apply_latency;
}

void Cluster::State::track_batches(NodeSlot& slot, const kv::Round& round) {
  if (round.installed && !slot.batches.empty()) {
    slot.batches.remove_if(
        [&round](const WaitingBatch& batch) { return batch.last <= round.installed->index; });
    schedule_apply(slot);
  }
  if (round.deferred.value == 0) return;
  slot.batches.push_back({round.deferred, now, cause_at(slot)});
  if (slot.batches.size() == 1) schedule_apply(slot);
}

void Cluster::State::schedule_apply(NodeSlot& slot) {
  ++slot.apply_stamp;
  if (slot.batches.empty() || !runs(slot)) return;
  slot.apply_due = std::max(now, slot.batches.front().since + apply_latency_of(slot.id));
  push(slot.apply_due, Phase::kApply, slot.id.value, slot.apply_stamp);
}

void Cluster::State::apply_batch(NodeSlot& slot) {
  const WaitingBatch batch = slot.batches.front();
  slot.batches.pop_front();
  schedule_apply(slot);
  cause = batch.cause;
  slot.last_fact = 0;
  slot.server->release_deferred(batch.last);
  drain(slot);
}

}  // namespace sim
