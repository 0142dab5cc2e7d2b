// Keeps a few checkpoints shortly before the session's position, so that a step back replays few
// events. The session adds them while it plays forward, and adds earlier ones while it steps back.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>

#include "app/simulation/session/line.h"
#include "app/simulation/session/world.h"

namespace session {

class Trail {
 public:
  // The number of events between two checkpoints of follow().
  static constexpr std::uint64_t kStride = 2048;

  // False if the state is so large that a copy costs more than the replay that it saves.
  static bool is_worth_it(const World& world);

  // Call this after each event that is played forward. It copies the world every kStride events.
  void follow(const Line& line, const World& world);
  // Adds a checkpoint for a user who steps back, and is now at `event`.
  void lay(const Line& line, const World& world, std::uint64_t event);
  // Like Timeline::latest().
  const World* latest(const Line& line, const sim::Position& last,
                      const std::function<bool(const sim::Position&)>& fits) const;
  void clear() { checkpoints_.clear(); }

 private:
  struct Checkpoint {
    std::size_t branch = 0;
    std::unique_ptr<World> world;
  };
  // Adds a copy of `world`, and then keeps only the `most` latest checkpoints up to `event`.
  void keep(const Line& line, const World& world, std::uint64_t event, std::size_t most);

  std::map<std::uint64_t, Checkpoint> checkpoints_;  // by event
};

}  // namespace session
