#include "app/front_ends/window/features/step/step_bar.h"

#include <array>
#include <cmath>
#include <span>
#include <string>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"

#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

struct StepPair {
  Action back, ahead;
  const char *back_name, *ahead_name;  // of their widgets
  const char *label, *short_label;
  const char* keys;  // before those of the actions
};
constexpr std::array<StepPair, 4> kStepPairs = {{
    {action::kEventBack, action::kOneEvent, "event_back", "event", tr_later("Event"),
     tr_later("Event"), "Shift+"},
    {action::kTickBack, action::kOneTick, "tick_back", "tick", tr_later("Tick"), tr_later("Tick"),
     ""},
    {action::kPreviousLine, action::kNextLine, "line_back", "line", tr_later("Line"),
     tr_later("Line"), ""},
    {action::kPreviousStop, action::kNextStop, "quick.session.previous_stop",
     "quick.session.next_stop", tr_later("Next stop"), tr_later("Stops"), ""},
}};

// Draws Next decision with its way back. Returns its right edge.
float draw_decision_pair(PanelContext& c, Surface& s, float x, float cy, bool tight) {
  const scene::Box back{x, cy - 15, tight ? 24.0F : 32.0F, 30};
  draw_bar_frame(s, back);
  if (bar_part(s, "decision_back", back, {.tip = bar_tip(action::kStepBack)}))
    c.out.emplace_back(action::kStepBack);
  draw_bar_arrow(s, {back.x + back.w / 2, cy}, BarArrow::kLeft);
  const std::string label = tr(tight ? "Decision" : "Next decision"), key = tight ? "" : "→";
  const scene::Box ahead{back.right() + 4, back.y,
                         std::round(button_width(s, label, key)) - (tight ? 14.0F : 4.0F), 30};
  if (button(s, "decision", ahead,
             {.label = label,
              .key = key,
              .kind = ButtonKind::kPrimary,
              .tip = bar_tip(action::kStepAhead)}))
    c.out.emplace_back(action::kStepAhead);
  return ahead.right();
}

// Draws Event, Tick, Line and Next stop, each between its arrows. A phone has no room for the
// arrows at the right, and may have none for Event. Returns their right edge.
float draw_step_pairs(PanelContext& c, Surface& s, const scene::Box& room, bool tight) {
  const float arrow = tight ? 14 : 20, gap = tight ? 2 : 6, cy = room.y + room.h / 2;
  const auto label = [tight](const StepPair& pair) {
    return tr(tight ? pair.short_label : pair.label);
  };
  const auto width = [&](const StepPair& pair) {
    return std::round(bar_label_width(s, label(pair))) + (tight ? 3 : arrow);
  };
  float x = std::round(room.x), needed = 0;
  for (const StepPair& pair : kStepPairs) needed += arrow + width(pair) + gap;
  for (const StepPair& pair : std::span(kStepPairs).subspan(needed > room.w ? 1 : 0)) {
    const scene::Box back{x, room.y, arrow, room.h},
        ahead{back.right(), room.y, width(pair), room.h};
    for (const bool forward : {false, true}) {
      const Action action = forward ? pair.ahead : pair.back;
      Tip tip = bar_tip(action);
      if (*pair.keys != '\0')
        tip = {tr(info(action).what) + " [" + pair.keys + key_of(info(action)) + "]"};
      if (bar_part(s, forward ? pair.ahead_name : pair.back_name, forward ? ahead : back,
                   {.tip = tip}))
        c.out.emplace_back(action);
    }
    draw_bar_arrow(s, {back.x + back.w / 2, cy}, BarArrow::kLeft);
    s.list().text(ahead.x + 1, cy + 5, label(pair), {.size = 14, .color = s.t().ink2});
    if (!tight) draw_bar_arrow(s, {ahead.right() - 9, cy}, BarArrow::kRight);
    x = ahead.right() + gap;
  }
  return x - gap;
}

// Says where an action would insert its line. Empty if the text cannot be edited.
std::string insertion_words(const PanelContext& c) {
  if (!c.part<Scripting>().why_read_only().empty()) return "";
  const std::size_t number = c.part<Scripting>().insertion_line();
  if (number == 0) return tr("Insert at the end");
  const script::Line* const line = c.part<Scripting>().line(number).run;
  if (line != nullptr && line->from && session::is_before(*line->from, c.view.position))
    return tr("Insert at {1}", sim::screen_text(c.view.position.at));
  return tr("Insert before line {1}", number);
}

// Draws the number of the event, and below it where an action would go. Returns the right edge.
float draw_step_place(const PanelContext& c, Surface& s, const scene::Box& room) {
  const session::Session* const session = c.run.session();
  const std::uint64_t all = session != nullptr ? session->tip().events : c.run.lines()->all;
  const auto place_words = [all](std::uint64_t event) {
    return tr("event {1} of {2}", words::grouped(event), words::grouped(all));
  };
  const bool past = c.view.position.events < all;
  const std::string insertion = insertion_words(c);
  const scene::Style style{.size = 13, .color = past ? s.t().warn : s.t().ink2};
  // The least width keeps the buttons still while the digits change.
  const float wide =
      std::max({132.0F, s.list().width(place_words(all), style), s.list().width(insertion, style)});
  if (wide > room.w) return room.x;
  s.list().text(room.x, room.y + (insertion.empty() ? 20.0F : 11.0F),
                past ? place_words(c.view.position.events) : event_words(c), style);
  s.list().text(room.x, room.y + 28, insertion, {.size = 13, .color = s.t().ink3});
  return room.x + wide;
}

}  // namespace

void draw_step_bar(PanelContext& c, Surface& s, float pad, float cy) {
  constexpr float kRoomyFrom = 680, kSpeedFrom = 1420, kConsole = 280, kConsoleFrom = 1880;
  const auto rest = [&](float x) { return scene::Box{x, cy - 15, s.w() - pad - x, 30}; };
  // In a narrower window, the console takes the place of the actions while the user types.
  const bool has_console =
      c.run.session() != nullptr && (c.layout.w >= kConsoleFrom || c.state.console.is_typed_in());
  const bool has_actions = c.layout.quick_beside || c.layout.quick_above > 0;
  float x = draw_play(c, s, pad, cy).right() + 4;
  if (has_console && !has_actions) return draw_console(c, s, rest(x));
  const bool tight = s.w() < kRoomyFrom;
  x = draw_decision_pair(c, s, x + (tight ? 0.0F : 4.0F), cy, tight) + (tight ? 2.0F : 12.0F);
  x = draw_step_place(c, s, rest(draw_step_pairs(c, s, rest(x), tight) + 16)) + 8;
  if (s.w() >= kSpeedFrom || (!c.layout.quick_beside && rest(x).w > 120))
    x = draw_speed(c, s, x, cy) + 8;
  if (!has_actions) return;
  scene::Box room = c.layout.quick_beside ? rest(x) : scene::Box{pad, 9, s.w() - 2 * pad, 30};
  if (const auto lines = c.run.lines()) return draw_line_slider(c, s, *lines, room.inset(8));
  if (c.layout.w >= kConsoleFrom) {
    room = rest(draw_quick_row(c, s, {room.x, room.y, room.w - kConsole, room.h}) + 16);
  } else if (!has_console) {
    draw_quick_row(c, s, room);
  }
  if (has_console) draw_console(c, s, room);
}

std::string next_at_node_words(const PanelContext& c) {
  const raft::NodeId node = c.part<Stepping>().node();
  return node == raft::kNoNode ? tr("Next decision at a node")
                               : tr("Next decision at {1}", words::node_label(node));
}

}  // namespace ui
