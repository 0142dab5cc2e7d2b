// The tab Tick: what the tick has changed, node by node, and its events.
#include <algorithm>
#include <string>

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/stage_signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/drawings/node_grids.h"

namespace ui {
namespace {

struct EventStop {
  std::string words{};  // empty: the event hits no chosen stop
  bool is_alarm = false;
};

EventStop stop_in_event(const PanelContext& c, std::uint64_t event) {
  const step::HitFinder& hits = c.part<Stepping>().hits();
  EventStop stop;
  for (const step::Hit& hit : hits.in_event(event)) {
    if (!hit.counts_for(c.part<Stepping>().stops()) || stop.is_alarm) continue;
    stop = {hits.words(hit), hit.stop == step::kViolationStop || hit.stop == step::kDifferenceStop};
  }
  return stop;
}

// Returns true on a click.
bool draw_tick_row(Column& page, const std::string& name, const step::TickEvent& event,
                   const EventStop& stop, bool chosen) {
  const Type& type = page.type();
  scene::Style style = event.matters ? type.body : type.soft;
  if (event.in_headline) style = bold(style);
  Pieces right;
  if (!stop.words.empty()) right = {drawing::stop_sign(), piece::label(tr("a stop"), type.faint)};
  right.push_back(drawing::chevron(false));
  const Piece time = drawing::link(
      piece::label(sim::screen_text(event.at.at), colored(type.small_code, type.soft.color)));
  const auto draw_words = [&](Column& middle) {
    middle.text(event.text.text(), style);
    if (stop.is_alarm) middle.text(stop.words, type.error);
  };
  return page
      .item(name, {.chosen = chosen, .tip = {stop.words}, .padding = Gap::kTight},
            [&](Column& item) { item.between({time}, draw_words, right); })
      .clicked;
}

// Draws the stops of the gutter that lie just after this event.
void draw_line_stops_after(PanelContext& c, Column& page, const step::TickAccount& tick,
                           std::uint64_t event) {
  for (const step::LineStop& stop : c.part<Stepping>().stops().lines) {
    if (stop.at.events != event || !session::is_before(tick.from, stop.at) ||
        session::is_before(tick.to, stop.at))
      continue;
    const step::TickEvent row{.at = stop.at, .text = c.part<Stepping>().words_of(stop)};
    if (draw_tick_row(page, "tick.line:" + std::to_string(stop.line), row, {row.text.text()},
                      false))
      c.out.emplace_back(GoToPosition{stop.at});
  }
}

// Draws the events that matter, all commands and all stops, or else the events that do not matter.
void draw_tick_events(PanelContext& c, Column& page, const step::TickAccount& tick, bool main) {
  constexpr std::size_t kMostRows = 200;
  StepState& state = c.state.own<StepState>();
  std::size_t rows = 0;
  if (main) draw_line_stops_after(c, page, tick, tick.from.events);
  for (const step::TickEvent& event : tick.events) {
    const std::uint64_t number = event.at.events;
    const EventStop stop = stop_in_event(c, number);
    const bool stands_out = event.kind == step::TickEvent::Kind::kCommand || !stop.words.empty();
    const bool is_listed = event.matters == main || (main && stands_out);
    if (is_listed && ++rows <= kMostRows &&
        draw_tick_row(page, (main ? "tick.event:" : "tick.other:") + std::to_string(number), event,
                      stop, state.event_of_tick == number && c.view.position.events == number)) {
      state.event_of_tick = number;
      state.tab = StepTab::kEvent;
      c.out.emplace_back(GoToEvent{number});
    }
    if (main) draw_line_stops_after(c, page, tick, number);
  }
  if (rows > kMostRows) page.text(tr("and {1} more", rows - kMostRows), page.type().faint);
}

void draw_other_tick_events(PanelContext& c, Column& page, const step::TickAccount& tick) {
  bool& open = c.state.own<StepState>().other_events;
  page.rule();
  const Piece title = piece::label(step::other_events_words(tick).text(), page.type().soft);
  if (drawing::draw_fold_title(page, "tick.others", open, title, "")) open = !open;
  page.between({piece::space(Gap::kSmall)}, [&](Column& middle) {
    middle.text(step::other_kinds_words(tick).text(), middle.type().faint);
  });
  page.gap(Gap::kSmall);
  if (open) draw_tick_events(c, page, tick, false);
}

}  // namespace

void draw_step_tick(PanelContext& c, Column& page) {
  const Type& type = page.type();
  const step::TickAccount* const tick = c.part<Stepping>().tick();
  if (tick == nullptr) return page.paragraph(c.part<Stepping>().why_no_tick(), type.soft);
  const std::string span = sim::screen_text(tick->from.at) + " → " + sim::screen_text(tick->to.at);
  Piece times = piece::label(span, colored(type.small_code, type.soft.color));
  if (c.part<Stepping>().tick_on_stage() == nullptr) {
    times = piece::touchable("tick.end", drawing::link(times), {tr("Go to the end of this tick")},
                             c.sends(GoToPosition{tick->to}));
  }
  page.line({piece::label(tr("This tick"), type.title), piece::fill(), times});
  draw_tick_changes(c, page, *tick);
  page.gap(Gap::kSmall);
  for (const words::Phrase& remark : tick->remarks)
    page.text(tr("{1}.", remark.capitalised().text()), type.soft);
  page.rule();
  const bool hints = tick->mattering > 0 && !c.layout.tabbed;
  page.line({piece::label(tr("Events that matter"), type.heading),
             piece::label(tr("{1} of {2}", tick->mattering, tick->events.size()), type.faint),
             piece::fill(), piece::text(hints ? tr("Click one to open it") : "", type.faint)});
  page.gap(Gap::kSmall);
  draw_tick_events(c, page, *tick, true);
  if (tick->mattering < tick->events.size()) draw_other_tick_events(c, page, *tick);
}

}  // namespace ui
