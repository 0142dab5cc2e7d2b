// A correct node halts only because of an injected fault. Any other halt violates liveness, even if
// the node is restarted and the cluster goes on.
#pragma once

#include <optional>
#include <vector>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace session {

// Returns nullopt if something explains the halt: a fault of the node's disk, a mistake that is
// switched on, or a safety violation in `found`. `view` shows the nodes after the halt's event.
std::optional<check::Violation> violation_of_halt(const sim::Fact& halt,
                                                  const sim::ClusterView& view,
                                                  const std::vector<check::Violation>& found);

}  // namespace session
