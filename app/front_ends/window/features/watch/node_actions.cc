#include "app/front_ends/window/features/watch/node_actions.h"

#include <algorithm>

#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

using words::node_label;
using words::tr;

enum class Membership : std::uint8_t { kNone, kLearner, kVoter };
Membership membership_of(const sim::ClusterView& view, raft::NodeId id) {
  const raft::ConfState* members = view.members();
  if (members == nullptr) return Membership::kNone;
  const auto in = [id](const std::vector<raft::NodeId>& list) {
    return std::find(list.begin(), list.end(), id) != list.end();
  };
  if (in(members->voters)) return Membership::kVoter;
  return in(members->learners) || in(members->learners_next) ? Membership::kLearner
                                                             : Membership::kNone;
}

std::string why_nobody_leads(const sim::ClusterView& view) {
  return view.leader == raft::kNoNode ? tr("No node leads") : "";
}

// Returns why an action that only the built-in core supports is disabled, or an empty string.
std::string why_no_call(const sim::ClusterView& view) {
  return view.config.program == nullptr ? "" : tr("That is not available with your own program");
}

const NodeWords& words_for(const OnNode& action, const sim::NodeView& node) {
  return action.goes_back != nullptr && action.goes_back(node) ? action.back : action.words;
}

}  // namespace

std::optional<sim::Command> node_command(Action action, const sim::NodeView& node,
                                         const sim::ClusterView& view) {
  const OnNode* row = info(action).on_node();
  return row == nullptr ? std::nullopt : row->command(node, view);
}

std::string why_node_off(Action action, const sim::NodeView& node, const sim::ClusterView& view) {
  const OnNode* row = info(action).on_node();
  if (row == nullptr) return "";
  if (const MaybeCommand command =
          view.config.is_figure_2() ? row->command(node, view) : std::nullopt) {
    if (std::string why = presenting::why_not_in_dialect(view, *command); !why.empty()) return why;
  }
  return row->why_off == nullptr ? "" : row->why_off(node, view);
}

std::string node_label(const OnNode& action, const sim::NodeView& node) {
  return tr(words_for(action, node).it);
}

std::string named_label(const OnNode& action, const sim::NodeView& node) {
  return tr(words_for(action, node).named, node_label(node.id));
}

MaybeCommand cut_off(const sim::NodeView& node, const sim::ClusterView& view) {
  return presenting::cut_off(view, node.id);
}

MaybeCommand compact_logs(const sim::NodeView&, const sim::ClusterView& view) {
  return presenting::compaction(view).command;
}

MaybeCommand fire_timer(const sim::NodeView& node, const sim::ClusterView&) {
  return sim::SetTimer{node.id, 1};
}

MaybeCommand read_index(const sim::NodeView& node, const sim::ClusterView&) {
  sim::Request index;
  index.operation = sim::Operation::kReadIndex;
  index.via = node.id;
  return index;
}

MaybeCommand rot_entry(const sim::NodeView& node, const sim::ClusterView&) {
  sim::DiskFault fault{node.id, sim::DiskFaultKind::kRotLog};
  fault.index = std::min(node.durable.value, node.last.value);
  if (fault.index < node.first.value || fault.index == 0) return std::nullopt;
  return fault;
}

MaybeCommand rot_key(const sim::NodeView& node, const sim::ClusterView&) {
  if (node.rows == nullptr || node.rows->empty()) return std::nullopt;
  sim::DiskFault fault{node.id, sim::DiskFaultKind::kRotKv};
  fault.key = node.rows->begin()->first;
  return fault;
}

MaybeCommand add_node(const sim::NodeView&, const sim::ClusterView& view) {
  const raft::NodeId name = presenting::free_name(view);
  if (name == raft::kNoNode) return std::nullopt;
  return presenting::changed_member(raft::ConfChangeType::kAddNode, name);
}

sim::Command heal() { return sim::Heal{}; }

std::string why_not_running(const sim::NodeView& node, const sim::ClusterView&) {
  return presenting::why_not_running(node);
}

std::string why_no_direct_call(const sim::NodeView& node, const sim::ClusterView& view) {
  const std::string call = why_no_call(view);
  return call.empty() ? presenting::why_idle(node) : call;
}

std::string why_no_compaction(const sim::NodeView&, const sim::ClusterView& view) {
  return presenting::compaction(view).why_not;
}

std::string why_no_timer(const sim::NodeView& node, const sim::ClusterView& view) {
  if (std::string why = why_no_direct_call(node, view); !why.empty()) return why;
  return node.role == sim::RoleName::kLeader
             ? tr("{1} leads: it has no election timer", node_label(node.id))
             : "";
}

std::string why_follows_nobody(const sim::NodeView& node, const sim::ClusterView& view) {
  if (std::string why = why_no_direct_call(node, view); !why.empty()) return why;
  return node.leader == raft::kNoNode || node.leader == node.id
             ? tr("{1} follows nobody", node_label(node.id))
             : "";
}

std::string why_no_transfer(const sim::NodeView& node, const sim::ClusterView& view) {
  if (const std::string led = why_nobody_leads(view); !led.empty()) return led;
  if (view.leader == node.id) return tr("{1} leads already", node_label(node.id));
  return why_not_running(node, view);
}

std::string why_no_new_voter(const sim::NodeView& node, const sim::ClusterView& view) {
  if (const std::string led = why_nobody_leads(view); !led.empty()) return led;
  return membership_of(view, node.id) == Membership::kVoter
             ? tr("{1} is already a voter", node_label(node.id))
             : "";
}

std::string why_no_new_learner(const sim::NodeView& node, const sim::ClusterView& view) {
  if (std::string call = why_no_call(view); !call.empty()) return call;
  if (const std::string led = why_nobody_leads(view); !led.empty()) return led;
  return membership_of(view, node.id) == Membership::kLearner
             ? tr("{1} is already a learner", node_label(node.id))
             : "";
}

std::string why_no_removal(const sim::NodeView& node, const sim::ClusterView& view) {
  if (const std::string led = why_nobody_leads(view); !led.empty()) return led;
  return membership_of(view, node.id) == Membership::kNone
             ? tr("{1} is not a member", node_label(node.id))
             : "";
}

std::string why_no_room(const sim::NodeView&, const sim::ClusterView& view) {
  if (const std::string led = why_nobody_leads(view); !led.empty()) return led;
  return presenting::free_name(view) == raft::kNoNode ? tr("A cluster has nine nodes at most") : "";
}

std::string why_no_entry(const sim::NodeView& node, const sim::ClusterView& view) {
  return rot_entry(node, view) ? "" : tr("{1} has no entry on disk", node_label(node.id));
}

std::string why_no_key(const sim::NodeView& node, const sim::ClusterView& view) {
  return rot_key(node, view) ? "" : tr("{1} holds no key", node_label(node.id));
}

std::string why_no_heal(const sim::ClusterView& view) {
  return presenting::can_heal(view) ? "" : tr("Heal all is off: nothing is cut or held");
}

}  // namespace ui
