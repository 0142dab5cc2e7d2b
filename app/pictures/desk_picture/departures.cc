#include "app/pictures/desk_picture/departures.h"

#include <algorithm>

namespace scene {

std::map<std::uint64_t, float> Departures::follow(const sim::ClusterView& view, double now,
                                                  bool jumps) {
  constexpr double kSeconds = 0.5;
  if (view.position.events != event_) {
    // Do not animate the first view, or a view after a step back.
    const bool moved = event_ != 0 && view.position.events > event_;
    event_ = view.position.events;
    flying_.clear();
    std::set<std::uint64_t> there;
    for (const sim::MessageView& message : view.messages) {
      there.insert(message.id);
      if (moved && !jumps && !known_.contains(message.id)) flying_.insert(message.id);
    }
    known_ = std::move(there);
    begun_ = now;
  }
  const auto share = static_cast<float>((now - begun_) / kSeconds);
  if (share >= 1) flying_.clear();
  std::map<std::uint64_t, float> out;
  const float left = 1 - std::clamp(share, 0.0f, 1.0f);
  for (const std::uint64_t id : flying_) out[id] = 1 - left * left;
  return out;
}

}  // namespace scene
