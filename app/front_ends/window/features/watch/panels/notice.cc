// The notice, and the console's error while the user does not type there.
#include <algorithm>
#include <cstddef>
#include <string>

#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

bool notice_is_error(const ConsoleState& console) {
  return !console.error.empty() && !console.is_typed_in();
}

// On a phone, the pane is too low.
bool pane_has_notice(const PanelContext& c) {
  return c.layout.has_pane && !c.layout.narrow && c.compare == nullptr;
}

// Returns an empty string if there is nothing to show.
std::string notice_text(const UiState& state) {
  constexpr std::size_t kLongest = 400;
  const ConsoleState& console = state.console;
  if (!notice_is_error(console)) return characters::shortened(state.notice, kLongest);
  const std::string offer = console.offer.empty() ? "" : " · " + tr("Try:") + " " + console.offer;
  return characters::shortened(console.error, kLongest) + offer;
}

Column::Content notice_content(PanelContext& c, const std::string& text) {
  return [&c, text](Column& column) {
    const bool is_error = notice_is_error(c.state.console);
    const scene::Style style = is_error ? column.type().error : column.type().body;
    column.between({}, [&](Column& beside) { beside.text(text, style); },
                   {close_button(column.theme(), "notice.close", [&c, is_error] {
                     (is_error ? c.state.console.error : c.state.notice).clear();
                   })});
  };
}

}  // namespace

void draw_notice_in_pane(PanelContext& c, scene::Box& rest) {
  const std::string text = notice_text(c.state);
  if (text.empty() || !pane_has_notice(c)) return;
  const float margin = pane_margin(c.layout);
  const Column::Content content = notice_content(c, text);
  const float height = height_of(c.gui, rest.w, margin, Gap::kSmall, content);
  Pane s(c.gui, "###notice", cut_bottom(rest, std::min(height, rest.h / 2)), c.gui.theme->select);
  Column column(s, margin, Gap::kSmall);
  content(column);
}

void draw_floating_notice(PanelContext& c) {
  constexpr float kMargin = 12, kAround = 6, kCross = 40, kWidest = 640;
  const std::string text = notice_text(c.state);
  if (text.empty() || pane_has_notice(c)) return;
  if (c.state.dialog.open != Dialog::kNone || c.state.tour) return;
  const scene::Box& stage = c.layout.stage;
  const scene::Style body = Type(*c.gui.theme).body;
  const float wanted = c.gui.fonts->width(text, body.size, body.face, body.weight);
  const float w = std::min({wanted + 2 * kMargin + kCross, kWidest, stage.w - 2 * kAround});
  const Column::Content content = notice_content(c, text);
  const float h = height_of(c.gui, w, kMargin, Gap::kSmall, content);
  // On a phone, the buttons of a lesson are just above the bar.
  const float bottom = c.layout.narrow || c.layout.guide ? stage.bottom() : c.layout.time.y;
  const scene::Box box{stage.right() - w - kAround, bottom - h - kAround, w, h};
  Pane s(c.gui, "###notice_above", box.inset(-kAround), {}, false, true);
  draw_floating(s.pen(), {kAround, kAround, w, h}, 6);
  Column(s, {kAround, kAround}, w).padded(kMargin, Gap::kSmall, content);
}

}  // namespace ui
