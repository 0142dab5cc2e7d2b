// The commands behind the buttons of the class picture. They are those of Watch's bar, but aim at
// the leader if no node is chosen.
#pragma once

#include <cstdint>
#include <vector>

#include "app/presenting/offers.h"

namespace presenting {

// Write, Read, Partition, Heal and Compact. Heal counts held links only if the class `sees_holds`.
std::vector<QuickOffer> class_bar_offers(const sim::ClusterView& view, raft::NodeId chosen,
                                         bool sees_holds);
// Remove a node, and Add a node.
std::vector<QuickOffer> class_member_offers(const sim::ClusterView& view);
// True if the leader has a change of members that it has not applied yet.
bool is_changing_members(const sim::ClusterView& view);
// Read locally and Apply slowly.
std::vector<QuickOffer> class_more_offers(const sim::ClusterView& view, raft::NodeId chosen);
// Crash, Time out, Cut off, a fast clock and Wipe, or what takes them back.
std::vector<QuickOffer> class_node_offers(const sim::ClusterView& view, const sim::NodeView& node);
// Crash, Restart or Resume, with the node's name.
QuickOffer close_up_offer(const sim::NodeView& node);
// Deliver, Drop, Duplicate and Delay.
std::vector<QuickOffer> class_message_offers(const sim::ClusterView& view, std::uint64_t id);
// Returns the command and those that belong to it: a new node joins its leader's side of a
// partition.
std::vector<sim::Command> with_sequels(const sim::ClusterView& view, const sim::Command& command);

}  // namespace presenting
