// Who waits for a state machine that takes time (`set apply-latency`), and until when.
#pragma once

#include <optional>
#include "app/simulation/analysis/nodes.h"

namespace analysis {

struct ApplyTurn {
  raft::Index index;  // the entry that was asked about, or an earlier one that it has to wait for
  sim::Instant due;
  bool exact = true;  // otherwise it may be due earlier
};
// Returns nullopt if the node has applied the entry, if no entries wait for its state machine, or
// if a pause or a full disk holds them up. REQUIRES: the node has committed the entry.
std::optional<ApplyTurn> apply_turn(const NodeView& node, raft::Index index);

// Returns the entry that the node has to apply before it answers the request. Returns nullopt if
// the request waits for something else, such as a commit or the confirmation of a read.
std::optional<raft::Index> awaited_apply(const ClusterView& view, const sim::RequestView& request,
                                         NodeId node);

// Returns the last committed change of members that waits for the node's state machine. Until it is
// applied, the node starts no election.
std::optional<raft::Index> waiting_change(const NodeView& node);

}  // namespace analysis
