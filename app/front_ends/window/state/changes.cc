#include "app/front_ends/window/state/changes.h"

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
    const scene::ChangedIndexes change{node.id, old->second.commit != node.commit.value,
                                       old->second.applied != node.applied.value,
                                       old->second.durable != node.durable.value};
    if (change.durable || change.commit || change.applied) changed_.push_back(change);
  }
}

void Changes::forget() {
  before_.clear();
  changed_.clear();
}

}  // namespace ui
