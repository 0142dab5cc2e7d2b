// When the timers fire, and which of them the cluster waits for.
#pragma once

#include <cstdint>
#include <optional>
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// Returns the ticks of the node's own clock until its election timer fires. Nullopt if the node
// does not report its timer.
std::optional<std::uint64_t> ticks_left(const NodeView& node);

struct AwaitedTimer {
  enum class Kind : std::uint8_t {
    kNone,      // a message that matters is on its way, or nothing is left to do
    kNotKnown,  // a trace or an own core does not report its timers
    kElection,
    kHeartbeat,  // it will tell a follower what it has missed
    kDisk,
    kClient,
  };
  Kind kind = Kind::kNone;
  sim::Endpoint owner{};
  sim::Instant by{};  // it fires no later than this, unless a message resets it
};
// Returns the first timer whose firing can bring the cluster further.
AwaitedTimer awaited_timer(const ClusterView& view);

}  // namespace analysis
