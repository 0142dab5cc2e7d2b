#include "app/simulation/cluster/other_seed.h"

#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"

namespace sim {

OtherSeed::OtherSeed(Cluster& cluster, std::uint64_t seed)
    : state_(Cluster::State::of(cluster)),
      timeouts_(seed, static_cast<std::uint64_t>(Stream::kCore)) {
  state_.config.seed = seed;
  state_.network_rng = raft::Rng(seed, static_cast<std::uint64_t>(Stream::kNetwork));
  for (const auto& slot : state_.nodes) {
    // At the boot, the first timeouts are drawn again, too.
    if (slot->server && state_.events > 0)
      generators_[slot->id] = slot->server->raft().hidden_state();
  }
  redraw_timeouts();
}

void OtherSeed::redraw_timeouts() {
  if (state_.config.program) return;
  for (const auto& slot : state_.nodes) {
    if (!slot->server || state_.options_of(slot->id).equal_timeouts) continue;
    kv::Core& core = slot->server->raft();
    if (std::exchange(generators_[slot->id], core.hidden_state()) == core.hidden_state()) continue;
    const std::uint64_t shortest = state_.options_of(slot->id).election_tick;
    std::uint64_t left = shortest + timeouts_.below(shortest);
    if (!favoured_.empty()) {
      const bool favoured = std::count(favoured_.begin(), favoured_.end(), slot->id) != 0;
      left = favoured ? shortest : std::max(left, shortest + shortest / 3);
      left -= std::min(left - 1, core.status().timer.elapsed);
    }
    (void)core.set_timer(left);  // only an own core can refuse
  }
}

void OtherSeed::favour(std::vector<NodeId> nodes) {
  favoured_ = std::move(nodes);
  if (favoured_.empty()) return;
  generators_.clear();
  redraw_timeouts();
}

}  // namespace sim
