#include "app/pictures/desk_picture/tick_shares.h"

#include <algorithm>

namespace scene {

void TickShares::follow(const sim::ClusterView& view) {
  shares_.clear();
  for (const sim::NodeView& node : view.nodes) {
    if (!node.timer || node.state != sim::NodeState::kUp) {
      ticked_.erase(node.id);
      continue;
    }
    const auto [entry, fresh] =
        ticked_.try_emplace(node.id, Ticked{node.timer->elapsed, view.position.at});
    if (!fresh && entry->second.elapsed != node.timer->elapsed)
      entry->second = {node.timer->elapsed, view.position.at};
    if (fresh || entry->second.at > view.position.at) continue;
    const float since =
        static_cast<float>(view.position.at.millis - entry->second.at.millis) / 1000.0f;
    const float rate = static_cast<float>(node.clock.numerator) /
                       static_cast<float>(std::max<std::uint64_t>(1, node.clock.denominator));
    shares_[node.id] = std::clamp(since * rate, 0.0f, 0.98f);
  }
}

}  // namespace scene
