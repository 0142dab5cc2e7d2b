// Builds the scenario commands for actions on a node. The action table refers to these functions.
// The context menu, the palette, the shortcuts and the faults pane use them through the table.
#pragma once

#include <optional>
#include <string>

#include "app/front_ends/window/common/actions.h"
#include "app/presenting/offers.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace ui {

using presenting::is_paused;
using presenting::is_stopped;
using presenting::Offers;

// Returns nullopt if this is not an action on a node, or if it makes no sense for this node.
std::optional<sim::Command> node_command(Action action, const sim::NodeView& node,
                                         const sim::ClusterView& view);
// Returns why the action is disabled for this node, or an empty string if it is enabled.
std::string why_node_off(Action action, const sim::NodeView& node, const sim::ClusterView& view);
// Returns the label for the node's own menu, such as "Restart it" if the node is down.
std::string node_label(const OnNode& action, const sim::NodeView& node);
// Returns the label with the node's name in it, such as "Let n3's timer fire".
std::string named_label(const OnNode& action, const sim::NodeView& node);

// --- Commands.
using MaybeCommand = std::optional<sim::Command>;
template <class Command>
MaybeCommand to_node(const sim::NodeView& node, const sim::ClusterView&) {
  return Command{node.id};
}
template <sim::CrashPoint at, sim::Lose lose = sim::Lose::kUnsynced>
MaybeCommand crash(const sim::NodeView& node, const sim::ClusterView&) {
  return sim::Crash{node.id, lose, at};
}
template <sim::DiskFaultKind kind>
MaybeCommand disk(const sim::NodeView& node, const sim::ClusterView&) {
  return sim::DiskFault{node.id, kind};
}
template <raft::ConfChangeType type>
MaybeCommand change(const sim::NodeView& node, const sim::ClusterView&) {
  return presenting::changed_member(type, node.id);
}
template <presenting::Offer (Offers::*offer)() const>
MaybeCommand offered(const sim::NodeView& node, const sim::ClusterView& view) {
  return (Offers(node, view).*offer)().command;
}
MaybeCommand cut_off(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand compact_logs(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand fire_timer(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand read_index(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand rot_entry(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand rot_key(const sim::NodeView& node, const sim::ClusterView& view);
MaybeCommand add_node(const sim::NodeView& node, const sim::ClusterView& view);
sim::Command heal();

// --- Reasons why a command is disabled. An empty string means that it is enabled.
template <presenting::Offer (Offers::*offer)() const>
std::string why_not_offered(const sim::NodeView& node, const sim::ClusterView& view) {
  return (Offers(node, view).*offer)().why_not;
}
std::string why_not_running(const sim::NodeView& node, const sim::ClusterView& view);
// For actions that need a node that is up and runs the built-in core.
std::string why_no_direct_call(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_compaction(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_timer(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_follows_nobody(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_transfer(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_new_voter(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_new_learner(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_removal(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_room(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_entry(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_key(const sim::NodeView& node, const sim::ClusterView& view);
std::string why_no_heal(const sim::ClusterView& view);

}  // namespace ui
