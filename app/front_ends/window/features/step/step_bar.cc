#include "app/front_ends/window/features/step/step_bar.h"

#include <array>
#include <cmath>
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
  const char* key;  // null: that of the action
};
constexpr std::array<StepPair, 4> kStepPairs = {{
    {action::kEventBack, action::kOneEvent, "event_back", "event", tr_later("Event"),
     tr_later("Event"), "→"},
    {action::kTickBack, action::kOneTick, "tick_back", "tick", tr_later("Tick"), tr_later("Tick"),
     nullptr},
    {action::kPreviousLine, action::kNextLine, "line_back", "line", tr_later("Line"),
     tr_later("Line"), nullptr},
    {action::kPreviousStop, action::kNextStop, "quick.session.previous_stop",
     "quick.session.next_stop", tr_later("Next stop"), tr_later("Stops"), nullptr},
}};

// A phone has no room for the arrows at the right.
struct StepPairLook {
  bool tight = false, keys = false;

  float back() const { return tight ? 22 : 26; }
  float padding() const { return tight ? 5 : 9; }
  float gap() const { return tight ? 3 : 6; }
  std::string label(const StepPair& pair) const {
    return tr(tight ? pair.short_label : pair.label);
  }
  static std::string key(const StepPair& pair) {
    return pair.key != nullptr ? pair.key : key_of(info(pair.ahead));
  }
  float ahead(Surface& s, const StepPair& pair) const {
    const float cap = keys ? keycap_width(s, key(pair)) + 5 : 0;
    return std::round(bar_label_width(s, label(pair)) + cap + 2 * padding() +
                      (tight ? 0.0F : 13.0F));
  }
  float width(Surface& s) const {
    float sum = -gap();
    for (const StepPair& pair : kStepPairs) sum += back() + ahead(s, pair) + gap();
    return sum;
  }
};

// Draws Event, Tick, Line and Next stop, each with its way back. Returns their right edge.
float draw_step_pairs(PanelContext& c, Surface& s, const scene::Box& room) {
  constexpr float kKeysFrom = 1420;
  const scene::Theme& t = s.t();
  const StepPairLook look{StepPairLook{}.width(s) > room.w, c.layout.w >= kKeysFrom};
  const float cy = room.y + room.h / 2;
  float x = std::round(room.x);
  for (const StepPair& pair : kStepPairs) {
    const scene::Box back{x, room.y, look.back(), room.h},
        ahead{back.right(), room.y, look.ahead(s, pair), room.h},
        whole{x, room.y, back.w + ahead.w, room.h};
    const bool lit =
        pair.ahead == action::kOneTick && c.part<Stepping>().tick_on_stage() != nullptr;
    draw_bar_frame(s, whole);
    if (lit) s.list().rect(whole, 6, {.fill = t.select, .stroke = t.accent, .width = t.line});
    if (bar_part(s, pair.back_name, back, {.tip = bar_tip(pair.back)}))
      c.out.emplace_back(pair.back);
    if (bar_part(s, pair.ahead_name, ahead, {.tip = bar_tip(pair.ahead)}))
      c.out.emplace_back(pair.ahead);
    s.list().line({ahead.x, ahead.y}, {ahead.x, ahead.bottom()},
                  {.stroke = t.control.faded(0.45F), .width = 1});
    draw_bar_arrow(s, {back.x + back.w / 2, cy}, BarArrow::kLeft);
    const float end = s.list().text(ahead.x + look.padding(), cy + 5, look.label(pair),
                                    {.size = 14, .color = t.ink});
    if (look.keys) keycap(s, end + 5, cy, StepPairLook::key(pair), t.ink2);
    if (!look.tight) draw_bar_arrow(s, {ahead.right() - 12, cy}, BarArrow::kRight);
    x = whole.right() + look.gap();
  }
  return x - look.gap();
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
  constexpr float kSpeedFrom = 640, kConsole = 280, kConsoleFrom = 1880;
  const auto rest = [&](float x) { return scene::Box{x, cy - 15, s.w() - pad - x, 30}; };
  // In a narrower window, the console takes the place of the actions while the user types.
  const bool has_console =
      c.run.session() != nullptr && (c.layout.w >= kConsoleFrom || c.state.console.is_typed_in());
  const bool has_actions = c.layout.quick_beside || c.layout.quick_above > 0;
  float x = draw_play(c, s, pad, cy).right() + 4;
  if (has_console && !has_actions) return draw_console(c, s, rest(x));
  if (s.w() >= kSpeedFrom) x = draw_speed(c, s, x, cy) + 4;
  x = draw_step_place(c, s, rest(draw_step_pairs(c, s, rest(x)) + 12)) + 8;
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
  return node == raft::kNoNode ? tr("Next event at a node")
                               : tr("Next event at {1}", words::node_label(node));
}

}  // namespace ui
