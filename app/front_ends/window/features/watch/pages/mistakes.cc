// The list of mistakes, which are deliberately wrong versions of Raft's rules. Each has a switch
// that sends `mistake NAME on|off`.
#include "raft/mistakes.h"
#include "app/front_ends/window/features/watch/watch_state.h"

#include <algorithm>

#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/presenting/offers.h"

namespace ui {

void draw_mistake_switches(PanelContext& c, Column& page) {
  const Type& type = page.type();
  page.rule();
  if (c.view.config.program != nullptr) {
    return page.paragraph(tr("Your own program has its own mistakes: there are none to switch on."),
                          type.small);
  }
  bool& open = c.state.own<WatchState>().mistakes_open;
  page.heading(tr("Wrong rules"), tr("to see what each is for"));
  page.line({piece::at_least(
      Share::kHalf,
      piece::button("faults.mistakes", {.label = tr(open ? "Hide them" : "Switch some on…")},
                    [&] { open = !open; }))});
  for (std::uint64_t i = 0; open && i < raft::kMistakes; ++i) {
    const auto mistake = static_cast<raft::Mistake>(i);
    if (!presenting::why_not_in_dialect(c.view, sim::SetMistake{mistake, true, {}}).empty())
      continue;
    const std::string name(raft::mistake_name(mistake));
    const auto has = [&](const sim::NodeView& node) { return node.mistakes.has(mistake); };
    const bool on = std::any_of(c.view.nodes.begin(), c.view.nodes.end(), has);
    const auto set = [&](bool now) {
      c.out.emplace_back(sim::Command{sim::SetMistake{mistake, now, {}}});
    };
    page.gap(Gap::kMedium);
    page.between({piece::toggle("mistake:" + name, on, set)}, [&](Column& beside) {
      const scene::Color color = on ? page.theme().danger : page.theme().ink;
      beside.line({piece::text(name, colored(type.small_code, color))});
      beside.text(tr(raft::mistake_rule(mistake)), type.small);
    });
  }
}

}  // namespace ui
