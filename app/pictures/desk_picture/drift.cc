#include "app/pictures/desk_picture/drift.h"

#include <algorithm>
#include <utility>

namespace scene {

void Drift::follow(RingLayout& to, double now, bool jumps) {
  constexpr double kSeconds = 0.6;
  std::vector<std::vector<raft::NodeId>> groups;
  for (const Island& island : to.islands) groups.push_back(island.nodes);
  std::sort(groups.begin(), groups.end());
  // The nodes also move when they make room for the first client.
  if (to.clients.w > 0) groups.emplace_back();
  if (groups != groups_) {
    // The first frame has no earlier positions to animate from.
    share_ = jumps || shown_.empty() ? 1 : 0;
    from_ = shown_;
    begun_ = now;
    groups_ = std::move(groups);
  }
  if (share_ < 1) {
    const auto t = static_cast<float>(std::clamp((now - begun_) / kSeconds, 0.0, 1.0));
    share_ = jumps ? 1 : t;
    const float eased = 1 - (1 - share_) * (1 - share_) * (1 - share_);
    for (auto& [node, place] : to.places) {
      const auto from = from_.find(node);
      if (from == from_.end()) continue;
      place = {from->second.x + (place.x - from->second.x) * eased,
               from->second.y + (place.y - from->second.y) * eased};
    }
  }
  // This runs every frame, and the set of nodes rarely changes, so reuse the map's entries.
  if (shown_.size() != to.places.size()) shown_.clear();
  for (const auto& [node, place] : to.places) shown_[node] = place;
}

}  // namespace scene
