// What the functions that edit a scenario need to know about its last run.
//
// In all of them, a text is UTF-8 and its lines end with "\n" or "\r\n". Lines count from 1.
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "app/explaining/script/run.h"

namespace script {

struct Played {
  std::span<const Line> lines{};  // Run::lines
  // Its active branch is that run. It may be at any position, and is never moved.
  const session::Session* session = nullptr;
};

// Returns a copy of the cluster at the position. Nullopt if the run cannot be played again.
std::optional<sim::Cluster> cluster_at(const Played& played, const sim::Position& at);
// Returns a copy of the cluster just before the line, which may also be blank or follow the last
// one. Nullopt if the run has not come so far. This replays some events, so keep the result.
std::optional<sim::Cluster> cluster_before(const Played& played, std::size_t line);

// Returns the position at which a `tick` from `from` reaches the instant. A `step` leads on from
// there to any other position of that instant. REQUIRES: the session has reached the instant.
sim::Position tick_end(const Played& played, const sim::Position& from, sim::Instant at);

inline bool has_passed(const Line& line) {
  return line.state == LineState::kDone || line.state == LineState::kHeld;
}

}  // namespace script
