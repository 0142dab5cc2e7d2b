// Write, Crash, Partition, Compact: a row of buttons beside or above the time controls.
#include <algorithm>

#include "app/front_ends/window/actions/quick_actions.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/simulation/scenario/print.h"

namespace ui {

float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room) {
  constexpr float kBetween = 6;
  if (c.view.nodes.empty()) return room.x;
  const bool node_chosen = c.state.selected.kind == scene::Target::Kind::kNode;
  const auto actions = quick_actions(c.view, node_chosen ? c.state.selected.node : raft::kNoNode);
  // Each is as wide as its longest label, so that none moves away from under the pointer.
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
