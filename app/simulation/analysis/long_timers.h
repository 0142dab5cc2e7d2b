// How the timers of nodes and clients compare. A lesson may make some of them very long.
#pragma once

#include <cstdint>
#include <optional>

#include "app/simulation/cluster/view.h"

namespace analysis {

// Returns a time within which each timer of a node or a client fires, from 100 to 30,000 ticks.
sim::Duration longest_timer_in(const sim::ClusterView& view);
// Returns the timeout in ticks with which a client outwaits an election, and still tries again
// soon. Nullopt if its timeout does both already.
std::optional<std::uint64_t> client_timeout_for_elections(const sim::ClusterView& view);

}  // namespace analysis
