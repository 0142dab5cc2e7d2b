// Session > Own core: the program that the nodes run. It starts only when the user asks for it.
#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/simulation/own_core/program.h"

namespace ui {

void draw_own_dialog(PanelContext& c, DialogBox& box) {
  CoreState& core = c.state.core;
  const bool recorded = lacks_program(c.run.session());
  const Callback start = [&] {
    c.out.emplace_back(StartCore{core.command, recorded && core.go_on});
  };
  box.paragraph(tr("Your program decides instead of the built-in Raft: one process for each "
                   "node, which gets a line of JSON for each call and answers it with one."),
                box.type().small);
  if (recorded)
    box.flow(
        {piece::either("core.which", tr_later("Go on here"), tr_later("New run"), core.go_on)});
  box.field(tr("Command, as in a terminal; no shell reads it"),
            {piece::input("core.command", core.command,
                          {.hint = "python3 raft.py", .focus = c.state.dialog.fresh}, start)});
  if (!c.state.dialog.error.empty()) {
    box.error();
  } else if (recorded && core.command == c.view.config.program->command()) {
    box.text(tr("The recording names this command. It would run on this computer with your "
                "rights: start it only if you know it."),
             box.type().body);
  } else {
    box.text(tr("It runs on this computer with your rights."), box.type().small);
  }
  box.foot({.yes = tr("Start it"), .on_yes = start, .any_enter = false});
}

}  // namespace ui
