#include "app/front_ends/window/state/changes.h"

#include <algorithm>

namespace ui {

void Changes::remember(const sim::ClusterView& view) {
  before_.clear();
  for (const sim::NodeView& node : view.nodes)
    before_[node.id] = {node.durable.value, node.commit.value, node.applied.value};
}

void Changes::note(const sim::ClusterView& view) {
  changed_.clear();
  for (const sim::NodeView& node : view.nodes) {
    const auto old = before_.find(node.id);
    if (old == before_.end()) continue;
    const scene::LogsInput::Changed change{node.id, old->second.durable != node.durable.value,
                                           old->second.commit != node.commit.value,
                                           old->second.applied != node.applied.value};
    if (change.durable || change.commit || change.applied) changed_.push_back(change);
  }
}

void Changes::forget() {
  before_.clear();
  changed_.clear();
  ticked_.clear();
}

void Changes::follow_ticks(const sim::ClusterView& view) {
  tick_share_.clear();
  for (const sim::NodeView& node : view.nodes) {
    if (!node.timer) {
      ticked_.erase(node.id);
      continue;
    }
    const auto [entry, fresh] =
        ticked_.try_emplace(node.id, Ticked{node.timer->elapsed, view.position.at});
    if (!fresh && entry->second.elapsed != node.timer->elapsed)
      entry->second = {node.timer->elapsed, view.position.at};
    if (fresh || node.state != sim::NodeState::kUp || entry->second.at > view.position.at) continue;
    const float since =
        static_cast<float>(view.position.at.millis - entry->second.at.millis) / 1000.0f;
    const float rate = static_cast<float>(node.clock.numerator) /
                       static_cast<float>(std::max<std::uint64_t>(1, node.clock.denominator));
    tick_share_[node.id] = std::clamp(since * rate, 0.0f, 0.98f);
  }
}

}  // namespace ui
