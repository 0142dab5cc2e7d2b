#include "app/simulation/session/trail.h"

namespace session {

bool Trail::is_worth_it(const World& world) {
  constexpr std::uint64_t kMostItems = 5000;  // checked first, because bytes_beyond() is slow
  constexpr std::uint64_t kMostBytes = 1 << 20;
  return world.cluster().digest_items() <= kMostItems && world.bytes_beyond(world) <= kMostBytes;
}

void Trail::follow(const Line& line, const World& world) {
  const std::uint64_t event = world.position().events;
  // Keep two, because the user may stop right after the newer one.
  if (event % kStride == 0 && is_worth_it(world)) keep(line, world, event, 2);
}

void Trail::lay(const Line& line, const World& world, std::uint64_t event) {
  constexpr std::size_t kMostLaid = 32;
  keep(line, world, event, kMostLaid);
}

void Trail::keep(const Line& line, const World& world, std::uint64_t event, std::size_t most) {
  const sim::Position at = world.position();
  checkpoints_[at.events] = {line.owner(at), world.clone()};
  checkpoints_.erase(checkpoints_.upper_bound(event), checkpoints_.end());
  while (checkpoints_.size() > most) checkpoints_.erase(checkpoints_.begin());
}

const World* Trail::latest(const Line& line, const sim::Position& last,
                           const std::function<bool(const sim::Position&)>& fits) const {
  for (auto place = checkpoints_.upper_bound(last.events); place != checkpoints_.begin();) {
    const auto& [branch, world] = (--place)->second;
    const sim::Position at = world->position();
    if (!is_before(last, at) && line.owner(at) == branch && fits(at)) return world.get();
  }
  return nullptr;
}

}  // namespace session
