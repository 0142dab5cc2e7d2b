// Session > Own core: the program that the nodes run. It starts only when the user asks for it.
#include "app/addons/own_raft/window/core_round.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/dialogs.h"
#include "app/addons/own_raft/window/own_cores.h"
#include "app/addons/own_raft/window/requests.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/simulation/own_core/program.h"

namespace ui {

void draw_own_dialog(PanelContext& c, DialogBox& box) {
  CoreState& core = c.state.own<CoreState>();
  const bool recorded = lacks_program(c.run.session());
  const bool can_stay = recorded || c.part<Scripting>().why_read_only().empty();
  const Callback start = [&] {
    c.out.emplace_back(StartCore{core.command, can_stay && core.go_on, core.build, core.folder});
  };
  box.paragraph(tr("Your program decides instead of the built-in Raft: one process for each "
                   "node, which gets a line of JSON for each call and answers it with one."),
                box.type().small);
  const char* stay = recorded ? tr_later("Go on here") : tr_later("This scenario");
  if (can_stay) box.flow({piece::either("core.which", stay, tr_later("New run"), core.go_on)});
  box.field(tr("Command, as in a terminal; no shell reads it"),
            {piece::input("core.command", core.command,
                          {.hint = "python3 raft.py", .focus = c.state.dialog.fresh}, start)});
  if (!c.state.in_browser) {
    box.fields(
        {{tr("Build command (optional)"),
          piece::input("core.build", core.build, {.hint = "make"}, start)},
         {tr("Source folder (optional)"), piece::input("core.folder", core.folder, {}, start)}});
    box.paragraph(tr("Until you close the window, these commands run again whenever you save a "
                     "source file."),
                  box.type().small);
  }
  using Stage = CoreState::Loop::Stage;
  if (core.loop.stage == Stage::kBuilding || core.loop.stage == Stage::kBroken)
    draw_core_round(c, box);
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
