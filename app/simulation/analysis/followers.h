// How a leader stands with its followers: who answers it, whom it hears, and who gets a snapshot.
#pragma once

#include <cstddef>
#include <optional>

#include "app/simulation/analysis/nodes.h"

namespace analysis {

// Counts the members that have answered the leader within an election timeout, and still can.
// Returns nullopt if that is not known.
std::optional<std::size_t> answering_followers(const ClusterView& view, const NodeView& leader);
// Returns the running nodes among `others` whose messages are not blocked on their way to the
// leader. Returns nullopt if that is true of all of them.
std::optional<Nodes> only_heard_by(const ClusterView& view, const NodeView& leader,
                                   const Nodes& others);
// True if the leader is sending this node a snapshot, and nothing is in its way.
bool gets_snapshot(const ClusterView& view, const NodeView& node);
// True if the leader sends its heartbeats to this node, and the node gets them.
bool gets_heartbeats(const ClusterView& view, const NodeView& leader, const NodeView& node);

}  // namespace analysis
