// When the timers fire, and which of them the cluster waits for.
#pragma once

#include <cstdint>
#include <optional>
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// Returns the ticks of the node's own clock until its election timer fires. Nullopt if the node
// does not report its timer.
std::optional<std::uint64_t> ticks_left(const NodeView& node);
// Returns when the node starts an election. Nullopt if it does not report its timer or may not
// campaign, or if heartbeats, messages or an election may reset the timer.
std::optional<sim::Instant> timeout_of(const ClusterView& view, const NodeView& node);
// Returns the node whose timeout comes first, of those that could win. Null if that is not known.
const NodeView* next_candidate(const ClusterView& view);
// For an own core this is the latest time. REQUIRES: the leader is up.
sim::Instant next_heartbeat(const NodeView& leader);

struct AwaitedTimer {
  enum class Kind : std::uint8_t {
    kNone,      // a message that matters is on its way, or no timer can help
    kNotKnown,  // a timer that the view lacks, such as an own core's; `by` is a guess
    kElection,
    kHeartbeat,    // it will tell a follower what it has missed
    kLeaderCheck,  // a leader checks its quorum, or gives up a transfer
    kDisk,
    kApply,
    kClient,
  };
  Kind kind = Kind::kNone;
  sim::Endpoint owner{};
  sim::Instant by{};          // it fires then, unless a message resets it
  std::uint64_t request = 0;  // for kClient
};
// Returns the first timer whose firing can bring the cluster further. An election or a retry that
// would only fail again does not count. `was_idle` says that the cluster has waited up to now; then
// the messages of such an election do not end the wait. A trace has no timers.
AwaitedTimer awaited_timer(const ClusterView& view, bool was_idle = false);
// True if no message and no timer can bring a commit or a new leader. False if that is not certain.
// It knows nothing of requests that have not begun.
bool is_at_rest(const ClusterView& view);

}  // namespace analysis
