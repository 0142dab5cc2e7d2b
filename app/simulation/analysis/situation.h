// What a headline asks about the present moment. These answers read only the view, and their cost
// does not grow with logs, stores or the run's length.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/outlook.h"

namespace analysis {

// The best outlook of any leader, present or still to be elected.
Outlook outlook_of_cluster(const ClusterView& view);
// True if a leader has entries that are not committed, and may still learn of another copy.
bool may_commit_late(const ClusterView& view);
// Returns how many of the voters that the leader reaches it can lose. Nullopt if that depends on
// chance, or on which ones.
std::optional<std::size_t> spare_voters(const ClusterView& view, const NodeView& leader);
// Returns the worst obstacle of any disk or link.
Obstacle worst_obstacle(const ClusterView& view);

// Of the candidates that can win with the messages in flight, returns that with the most votes.
const NodeView* front_runner(const ClusterView& view);

// True if the leader knows that this node has stored the entry. The node may be the leader.
bool knows_of_copy(const NodeView& leader, NodeId node, raft::Index index);
// True if the node lacks committed entries or has not applied them, beyond the usual delay.
bool stays_behind(const ClusterView& view, const NodeView& leader, const NodeView& node);

// Returns the request's entry, if it is among the first that the node has not committed.
std::optional<EntryId> uncommitted_entry_of(const NodeView& node, const sim::RequestView& request);
// Returns the entry of an earlier attempt, if it is among the last that the node has committed.
std::optional<EntryId> committed_entry_of(const NodeView& node, const sim::RequestView& request);
// If the leader's last entry is a compaction that it has not applied, returns how far that goes.
std::optional<raft::Index> proposed_compaction(const NodeView& leader);

enum class Agreement : std::uint8_t {
  kOtherIndexes,  // the members have not applied equally far
  kSameIndex,     // the stores are too large to compare at each event
  kSameRows,
  kOtherRows,
};
Agreement agreement_of_stores(const ClusterView& view, const NodeView& leader);

}  // namespace analysis
