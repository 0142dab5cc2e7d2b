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

// Returns the node if the violation comes from violation_of_halt(), and else 0. Every other
// violation of liveness says when the wait began.
inline sim::NodeId halted_node(const check::Violation& violation) {
  const bool halt =
      violation.property == check::Property::kLiveness && violation.earlier.text.empty();
  return halt ? violation.later.node : sim::NodeId{};
}

}  // namespace session
