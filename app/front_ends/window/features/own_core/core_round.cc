#include "app/front_ends/window/features/own_core/core_round.h"

#include <cmath>

#include "app/explaining/explain/printed_log.h"
#include "app/front_ends/window/common/pane.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"

namespace ui {

// A compiler's first error matters most, and an interpreter's last line does.
void draw_failed_output(Column& card, const std::vector<std::string>& lines) {
  constexpr std::size_t kFirst = 20, kLast = 5, kMostBytes = 400;
  const scene::Style style = colored(card.type().small_code, card.type().body.color);
  const auto letters =
      static_cast<std::size_t>(std::abs(card.width()) / card.surface().list().width("m", style));
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (i == kFirst && lines.size() > kFirst + kLast) {
      i = lines.size() - kLast;
      card.text(tr("{1} more", i - kFirst), card.type().faint);
    }
    const std::string line = characters::shortened(lines[i], kMostBytes);
    // Wrapping by words would drop the spaces before a compiler's ^.
    for (const std::string& part : explain::lines_within(line, letters))
      card.line({piece::text(scenario::printable(part), style)});
  }
}

void draw_core_round(PanelContext& c, Column& page) {
  using Stage = CoreState::Loop::Stage;
  const CoreState::Loop& loop = c.state.core.loop;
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
    if (!c.state.core.started.empty())
      page.paragraph(tr("This run uses the built-in core, not yours."), page.type().soft);
    return;
  }
  if (c.state.shown.has(Show::kStep)) {
    page.line(
        {piece::text(tr("The nodes run {1}", scenario::printable(c.view.config.program->command())),
                     page.type().small)});
  }
  draw_core_round(c, page);
  const std::string& folder = c.state.core.watched;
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
  if (pressed || (!enter_is_taken && enter_is_free(c.gui))) c.out.emplace_back(Action::kBuildAgain);
  page.rule();
}

}  // namespace ui
