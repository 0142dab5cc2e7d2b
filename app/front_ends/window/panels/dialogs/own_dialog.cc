// Session > Own core: which program the nodes run. What is started is what stands in the field, and
// only the button starts it.
#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/own_core/program.h"

namespace ui {

void draw_own_dialog(PanelContext& c, Surface& s, const scene::Box& box) {
  const scene::Theme& t = s.t();
  CoreState& core = c.state.core;
  const scene::Style small{.size = 13, .color = t.ink2};
  const float x = box.x + 24, w = box.w - 48;
  float y = paragraph(s, x, box.y + 68,
                      tr("Your program decides instead of the built-in Raft: one process for each "
                         "node, which gets a line of JSON for each call and answers it with one."),
                      w, small, 18);
  const auto& program = c.view.config.program;
  const bool recorded = lacks_program(c.run.session());
  if (recorded) {
    const int now = segmented(s, "core.which", x, y, {tr_later("Go on here"), tr_later("New run")},
                              core.go_on ? 0 : 1, 30);
    core.go_on = now == 0;
    y += 46;
  }
  s.list().text(x, y + 10, tr("Command, as in a terminal; no shell reads it"), small);
  const bool entered = input(s, "core.command", {x, y + 20, w, 32}, core.command,
                             {.hint = "python3 raft.py", .focus = c.state.dialog.fresh});
  y += 76;
  const std::string& error = c.state.dialog.error;
  if (!error.empty()) {
    paragraph(s, x, y, error, w, {.size = 13, .color = t.danger}, 18);
  } else if (recorded && core.command == program->command()) {
    paragraph(s, x, y,
              tr("The recording names this command. It would run on this computer with your "
                 "rights: start it only if you know it."),
              w, {.size = 13, .color = t.ink}, 18);
  } else {
    paragraph(s, x, y, tr("It runs on this computer with your rights."), w, small, 18);
  }
  const int pressed = draw_dialog_buttons(s, box, tr("Start it"), tr("Cancel"));
  if (pressed == 2) c.out.emplace_back(Action::kEscape);
  if (pressed == 1 || entered) c.out.emplace_back(StartCore{core.command, recorded && core.go_on});
}

}  // namespace ui
