#include "app/addons/own_raft/window/core_round.h"

#include <cmath>

#include "app/addons/own_raft/window/actions.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/explaining/explain/printed_log.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"

namespace ui {

void draw_core_round(PanelContext& c, Column& page) {
  using Stage = CoreState::Loop::Stage;
  const CoreState::Loop& loop = c.state.own<CoreState>().loop;
  if (loop.stage == Stage::kIdle) return;
  const Type& type = page.type();
  const bool bad = loop.stage == Stage::kBroken || loop.stage == Stage::kFails;
  page.card({.fill = page.theme().sunken}, [&](Column& card) {
    card.text(loop.title.text(), bold(bad ? colored(type.body, type.error.color) : type.body));
    card.text(loop.detail.text(), type.small);
    if (loop.stage == Stage::kBuilding) card.text(tr("Esc cancels and keeps your run"), type.small);
    if (loop.stage != Stage::kBroken) return;
    card.gap(Gap::kSmall);
    draw_failed_output(card, loop.printed);
    card.gap(Gap::kSmall);
    card.text(tr("You still see the last run."), type.small);
  });
}

void draw_core_loop(PanelContext& c, Column& page) {
  if (c.run.session() == nullptr) return;
  if (c.view.config.program == nullptr) {
    // A user who has a core must not take this verdict for theirs.
    if (!c.state.last_core.empty())
      page.paragraph(tr("This run uses the built-in core, not yours."), page.type().soft);
    return;
  }
  if (c.state.shown.has(Show::kStep)) {
    page.line(
        {piece::text(tr("The nodes run {1}", scenario::printable(c.view.config.program->command())),
                     page.type().small)});
  }
  draw_core_round(c, page);
  const std::string& folder = c.state.own<CoreState>().watched;
  const std::string more = folder.empty() ? tr("Compile it first, if it needs that")
                                          : tr("Raftarium watches the source in {1}", folder);
  bool pressed = false;
  page.flow({piece::button("core.again",
                           {.label = tr("Run your core again"),
                            .key = "Enter",
                            .tip = {tr("Replay this run with the current version of your program"),
                                    more, ""}},
                           [&] { pressed = true; }),
             piece::label(folder.empty() ? "" : tr("or save its source"), page.type().small)});
  const bool enter_is_taken = c.state.selected.kind == scene::Target::Kind::kMessage ||
                              c.state.dialog.open != Dialog::kNone || c.gui.menu_open ||
                              c.state.tour || ImGui::GetIO().KeyCtrl;
  if (pressed || (!enter_is_taken && enter_is_free(c.gui))) c.out.emplace_back(action::kBuildAgain);
  page.rule();
}

}  // namespace ui
