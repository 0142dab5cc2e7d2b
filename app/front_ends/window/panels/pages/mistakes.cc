// Wrong rules of Raft, each with a switch, as `mistake NAME on|off` has them.
#include <algorithm>

#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/scenario/print.h"
#include "raft/mistakes.h"

namespace ui {

float draw_mistake_switches(PanelContext& c, Surface& s, float x, float y, float w) {
  const scene::Theme& t = s.t();
  bool& open = c.state.mistakes_open;
  draw_rule(s, x, y, w);
  y += 28;
  if (c.view.config.program != nullptr) {
    return paragraph(s, x, y,
                     tr("Your own program has its own mistakes: there are none to switch on."), w,
                     {.size = 13, .color = t.ink2}, 18);
  }
  draw_section(s, x, y, w, tr("Wrong rules"), tr("to see what each is for"));
  y += 14;
  const std::string label = tr(open ? "Hide them" : "Switch some on…");
  if (button(s, "faults.mistakes", {x, y, (w - 12) / 2, 30}, {.label = label})) open = !open;
  y += 52;
  if (!open) return y - 14;
  for (std::uint64_t i = 0; i < raft::kMistakes; ++i) {
    const auto mistake = static_cast<raft::Mistake>(i);
    const std::string name(raft::mistake_name(mistake));
    const auto has = [&](const sim::NodeView& node) { return node.mistakes.has(mistake); };
    const bool on = std::any_of(c.view.nodes.begin(), c.view.nodes.end(), has);
    const auto lines = wrapped(s.list().measure(), tr(raft::mistake_rule(mistake)), w - 46,
                               {.size = 13, .color = t.ink2});
    const float h = 26 + 17 * static_cast<float>(lines.size());
    if (s.visible({x, y - 14, w, h})) {
      if (toggle(s, "mistake:" + name, x, y - 13, on) != on)
        c.out.emplace_back(sim::Command{sim::SetMistake{mistake, !on, {}}});
      s.list().text_within(
          x + 46, y, name, w - 46,
          {.size = 13, .color = on ? t.danger : t.ink, .face = scene::Face::kMono});
      for (std::size_t line = 0; line < lines.size(); ++line)
        s.list().text(x + 46, y + 17 * static_cast<float>(line + 1), lines[line],
                      {.size = 13, .color = t.ink2});
    }
    y += h;
  }
  return y;
}

}  // namespace ui
