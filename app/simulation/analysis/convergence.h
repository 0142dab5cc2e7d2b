// What keeps the nodes from agreeing, as the predicate `converged` asks it.
#pragma once

#include <cstdint>

#include "app/simulation/analysis/nodes.h"

namespace analysis {

struct Divergence {
  enum class Kind : std::uint8_t {
    kNone,
    kNoLeader,
    kOpenRequest,
    kOtherLeader,  // the node follows another leader, or none
    kOtherLog,     // its log ends at another index than the leader's
    kUncommitted,  // its commit index is not the end of its log
    kUnapplied,
    kOtherRows,
  };
  Kind kind = Kind::kNone;
  const NodeView* node = nullptr;
  std::uint64_t request = 0;
};

// Returns the first reason. It looks at the leader before the others. Nodes that are down, halted
// or no members do not count.
Divergence divergence_of(const ClusterView& view);

}  // namespace analysis
