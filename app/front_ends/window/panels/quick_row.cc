// Write, Crash, Partition, Compact: a row of buttons beside or above the time controls. Each
// works without a selected node. In Step, the buttons for stops take their place.
#include <algorithm>
#include <array>

#include "app/front_ends/window/actions/stepping.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/quick_offers.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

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

float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room) {
  constexpr float kBetween = 6;
  if (c.view.nodes.empty()) return room.x;
  if (c.state.shown.has(Show::kStep)) return draw_step_buttons(c, s, room, kBetween);
  const raft::NodeId chosen = c.state.selected_node();
  const std::array actions = presenting::quick_offers(c.view, chosen);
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
    const presenting::QuickOffer& action = actions[i];
    ButtonOptions options{.label = action.label, .kind = ButtonKind::kQuiet};
    options.enabled = action.command.has_value();
    options.tip = {action.what, action.command ? scenario::print(*action.command) : "", ""};
    const scene::Box box{x, room.y, widths[i] * shrink, room.h};
    s.list().rect(box, 6, {.fill = s.t().raised, .stroke = s.t().divider, .width = 1});
    if (button(s, std::string("quick.") + action.name, box, options) && action.command)
      c.out.emplace_back(*action.command);
    x = box.right() + kBetween;
  }
  return x - kBetween;
}

}  // namespace ui
