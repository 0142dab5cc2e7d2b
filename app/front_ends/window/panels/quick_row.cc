// Write, Crash, Partition, Compact: a row of buttons beside or above the time controls. Each
// works without a selected node. In Step, the buttons for stops take their place.
#include <algorithm>
#include <array>

#include "app/front_ends/window/actions/node_actions.h"
#include "app/front_ends/window/actions/stepping.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

struct QuickAction {
  const char* name;  // widget name of its button
  std::string label;
  std::string what;                     // what it does, or why it is disabled
  std::optional<sim::Command> command;  // nullopt: disabled
};

bool acts_as_leader(const sim::NodeView* node) {
  return node != nullptr && node->role == sim::RoleName::kLeader && !is_stopped(*node) &&
         !is_paused(*node);
}

// Sends the write to the selected node only if it is a leader, because a follower would refuse it.
// A leader that is cut off accepts the write but cannot commit it.
QuickAction quick_write(const sim::ClusterView& view, raft::NodeId chosen) {
  sim::Request put = presenting::next_write(view);
  if (!acts_as_leader(view.node(chosen))) {
    return {"quick.write", tr("Write"),
            tr("A client writes a key. It may ask other nodes before it finds a leader"), put};
  }
  put.via = chosen;
  return {"quick.write", tr("Write"), tr("A client writes a key at {1}", scene::node_label(chosen)),
          put};
}

// With no node selected, a second click restarts the node that the first click crashed.
QuickAction quick_crash(const sim::ClusterView& view, raft::NodeId chosen) {
  const auto stopped = std::find_if(view.nodes.begin(), view.nodes.end(), is_stopped);
  const sim::NodeView& node = view.node(chosen) == nullptr && stopped != view.nodes.end()
                                  ? *stopped
                                  : *usual_node(view, chosen);
  const std::string name = scene::node_label(node.id);
  const presenting::Offer offer = Offers(node, view).crash_or_restart();
  if (offer.repairs)
    return {"quick.crash", tr("Restart {1}", name), tr("{1} starts again from its disk", name),
            offer.command};
  return {"quick.crash", tr("Crash {1}", name),
          tr("{1} stops, and loses what its disk has not stored", name), offer.command};
}

QuickAction quick_partition(const sim::ClusterView& view, raft::NodeId chosen) {
  if (presenting::can_heal(view))
    return {"quick.partition", tr("Heal"), tr("Restore all links and release held messages"),
            heal()};
  if (view.nodes.size() < 2)
    return {"quick.partition", tr("Partition"), tr("A single node has no links to cut"), {}};
  const sim::NodeView& node = *usual_node(view, chosen);
  return {"quick.partition", tr("Partition"),
          tr("Cut {1} off from all others", scene::node_label(node.id)), cut_off(node, view)};
}

// Only a leader can propose a compaction.
QuickAction quick_compact(const sim::ClusterView& view, raft::NodeId chosen) {
  const sim::NodeView* const node =
      view.node(acts_as_leader(view.node(chosen)) ? chosen : view.leader);
  if (!acts_as_leader(node))
    return {"quick.compact", tr("Compact"), tr("Only a running leader can compact the logs"), {}};
  return {
      "quick.compact", tr("Compact"),
      tr("{1} proposes to replace the applied entries by a snapshot", scene::node_label(node->id)),
      sim::Compact{node->id}};
}

float draw_step_buttons(PanelContext& c, Surface& s, const scene::Box& room, float between) {
  const raft::NodeId node = c.stepping->node();
  const std::string at_node = node == raft::kNoNode
                                  ? tr("Next event at a node")
                                  : tr("Next event at {1}", scene::node_label(node));
  const std::array<std::pair<Action, std::string>, 3> buttons = {
      {{Action::kPreviousStop, tr("Previous stop")},
       {Action::kNextStop, tr("Next stop")},
       {Action::kNextAtNode, at_node}}};
  const std::array widths = {button_width(s, buttons[0].second, ""),
                             button_width(s, buttons[1].second, "U"),
                             button_width(s, tr("Next event at a node"), "")};
  const float shrink = std::min(1.0F, (room.w - 2 * between) / (widths[0] + widths[1] + widths[2]));
  float x = room.x;
  for (std::size_t i = 0; i < buttons.size(); ++i) {
    const auto& [action, label] = buttons[i];
    const ActionInfo& row = info(action);
    const std::string why_off = c.why_off(action);
    const ButtonOptions options{.label = label,
                                .key = shrink < 1 ? "" : key_of(row),
                                .enabled = why_off.empty(),
                                .tip = {why_off.empty() ? tr(row.what) : why_off, tr(row.more)}};
    const scene::Box box{x, room.y, widths[i] * shrink, room.h};
    if (button(s, "quick." + std::string(row.name), box, options)) c.out.emplace_back(action);
    x = box.right() + between;
  }
  return x - between;
}

}  // namespace

const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen) {
  if (const sim::NodeView* node = view.node(chosen)) return node;
  if (const sim::NodeView* leader = view.node(view.leader)) return leader;
  return view.nodes.empty() ? nullptr : &view.nodes.front();
}

float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room) {
  constexpr float kBetween = 6;
  if (c.view.nodes.empty()) return room.x;
  if (c.state.shown.has(Show::kStep)) return draw_step_buttons(c, s, room, kBetween);
  const raft::NodeId chosen = c.state.selected_node();
  const std::array actions = {quick_write(c.view, chosen), quick_crash(c.view, chosen),
                              quick_partition(c.view, chosen), quick_compact(c.view, chosen)};
  // Each button is as wide as its longest label, so the buttons stay put when a label changes.
  const auto widest = [&](const std::string& one, const std::string& other) {
    return std::max(button_width(s, one, ""), button_width(s, other, ""));
  };
  const std::array<float, 4> widths = {
      button_width(s, tr("Write"), ""), widest(tr("Crash {1}", "n0"), tr("Restart {1}", "n0")),
      widest(tr("Partition"), tr("Heal")), button_width(s, tr("Compact"), "")};
  const float shrink =
      std::min(1.0f, (room.w - 3 * kBetween) / (widths[0] + widths[1] + widths[2] + widths[3]));
  float x = room.x;
  for (std::size_t i = 0; i < actions.size(); ++i) {
    const QuickAction& action = actions[i];
    ButtonOptions options{.label = action.label, .kind = ButtonKind::kQuiet};
    options.enabled = action.command.has_value();
    options.tip = {action.what, action.command ? scenario::print(*action.command) : "", ""};
    const scene::Box box{x, room.y, widths[i] * shrink, room.h};
    s.list().rect(box, 6, {.fill = s.t().raised, .stroke = s.t().divider, .width = 1});
    if (button(s, action.name, box, options) && action.command) c.out.emplace_back(*action.command);
    x = box.right() + kBetween;
  }
  return x - kBetween;
}

}  // namespace ui
