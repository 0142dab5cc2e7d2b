#include "app/front_ends/window/common/panels.h"

#include <utility>

#include "app/explaining/explain/printed_log.h"
#include "app/front_ends/window/common/shortcuts.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"

namespace ui {

void draw_scrolling(PanelContext& c, std::string_view name, const scene::Box& box, DrawPage draw) {
  Pane s(c.gui, ("###" + std::string(name)).c_str(), box, c.gui.theme->panel, true);
  Column page(s, pane_margin(c.layout), Gap::kMedium);
  draw(c, page);
  page.scroll_if_needed();
}

void draw_foot(PanelContext& c, const char* id, scene::Box& rest, const Column::Content& content) {
  const float margin = pane_margin(c.layout);
  const float height = height_of(c.gui, rest.w, margin, Gap::kMedium, content);
  Pane s(c.gui, id, cut_bottom(rest, height), c.gui.theme->panel);
  draw_centred(s, margin, content);
}

Piece action_button(PanelContext& c, Action action, ButtonOptions options) {
  const ActionInfo& row = info(action);
  const std::string why_off = c.why_off(action), key = working_key_of(row, c.state.shown);
  if (options.label.empty()) options.label = tr(row.label);
  options.enabled = why_off.empty();
  if (!why_off.empty()) options.tip.what = why_off;
  if (options.tip.what.empty())
    options.tip.what = tr(row.what) + (key.empty() ? "" : " [" + key + "]");
  return piece::button("button." + std::string(row.action.name), std::move(options),
                       c.sends(action));
}

std::string short_value(const std::string& text) {
  constexpr std::size_t kMostBytes = 60;
  return characters::shortened(text, kMostBytes);
}

Piece close_button(const scene::Theme& t, std::string name, Callback close) {
  return piece::touchable(std::move(name), piece::icon(scene::Icon::kCross, t.ink2),
                          {tr("Close"), "", "Esc"}, std::move(close));
}

MenuItem menu_item_of(const PanelContext& c, const ActionInfo& row) {
  const auto* window = std::get_if<OnWindow>(&row.does);
  const bool opens_menu = window != nullptr && window->submenu;
  MenuItem item{.name = std::string(row.action.name),
                .label = tr(row.label),
                .key = opens_menu ? "›" : working_key_of(row, c.state.shown),
                .checked = window != nullptr && window->on != nullptr && window->on(c.state),
                .why_off = c.why_off(row.action)};
  item.enabled = item.why_off.empty();
  item.line = item.enabled ? c.line_of(row.action) : "";
  return item;
}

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

}  // namespace ui
