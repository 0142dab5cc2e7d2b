#include "app/front_ends/window/features/watch/pages/needs.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/why/needs.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"

namespace ui {
namespace {

void draw_needed_commands(const PanelContext& c, Column& page,
                          const std::vector<why::Cause>& commands) {
  constexpr std::size_t kMostRows = 40;
  page.gap(Gap::kSmall);
  for (std::size_t i = 0; i < std::min(commands.size(), kMostRows); ++i) {
    const why::Cause& command = commands[i];
    const Piece tick = piece::right_aligned(sim::screen_text(command.at.at), page.type().small_code,
                                            sim::screen_text(commands.back().at.at));
    const Touch touch = page.item(
        "needs.command:" + std::to_string(i),
        {.tip = {command.text.text(), tr("Click to go there"), ""}, .padding = Gap::kTight},
        [&](Column& item) {
          item.line({tick, piece::text(command.text.text(), page.type().code), piece::fill()});
        });
    if (!touch.clicked) continue;
    // At the command, nothing is violated yet. The open question has the way back.
    if (c.part<Asking>().open() == nullptr) c.out.emplace_back(why::Question{why::Asks::kViolated});
    c.out.emplace_back(GoToPosition{command.at});
  }
  if (commands.size() > kMostRows)
    page.text(tr("and {1} more", commands.size() - kMostRows), page.type().faint);
}

void draw_needs_progress(const PanelContext& c, Column& page, const experiment::Finding& finding) {
  page.line({piece::grown(piece::progress(static_cast<float>(finding.permille) / 1000)),
             piece::button("needs.cancel", {.label = tr("Cancel")}, c.sends(FindNeeds{true}))});
  page.text(tr(finding.enough ? "The shortest run so far:" : "Playing the run again …"),
            page.type().faint);
}

}  // namespace

bool can_find_needs(const PanelContext& c) {
  return c.run.session() != nullptr && c.part<Asking>().why_not().empty();
}

void draw_needs(PanelContext& c, Column& page, const check::Violation& violation) {
  using experiment::SearchState;
  if (!can_find_needs(c)) return;
  page.rule();
  page.heading(tr("What it needs"), tr("found by replays"));
  const bool lies_ahead = violation.event > c.view.position.events;
  if (lies_ahead)
    page.text(tr("These commands are for the later violation at tick {1}.",
                 sim::short_text({violation.at.millis})),
              page.type().soft);
  const auto offer = [&](const std::string& label) {
    if (lies_ahead) return;
    page.flow({piece::button("needs.find", {.label = label}, c.sends(FindNeeds{}))});
  };
  const experiment::Finding* finding = c.part<Asking>().experiments().needs_of(violation);
  if (finding == nullptr && c.view.config.program == nullptr) {
    c.out.emplace_back(FindNeeds{});
    return draw_needs_progress(c, page, {});
  }
  if (finding == nullptr) {
    page.text(tr("The search plays the run many times with your core."), page.type().soft);
    return offer(tr("Find the commands"));
  }
  const why::NeededCommands needs = why::needs_of(*finding);
  if (finding->state == SearchState::kRunning) {
    draw_needs_progress(c, page, *finding);
    return draw_needed_commands(c, page, needs.commands);
  }
  page.text(why::sentence(needs.summary).text(), page.type().body);
  const bool complete = finding->state == SearchState::kComplete;
  if (complete) draw_needed_commands(c, page, needs.commands);
  for (const words::Phrase& remark : needs.remarks) {
    page.gap(Gap::kSmall);
    page.text(why::sentence(remark).text(), page.type().soft);
  }
  if (complete) return;
  // An unfinished list may be long, so it comes last.
  offer(tr("Search again"));
  draw_needed_commands(c, page, needs.commands);
}

}  // namespace ui
