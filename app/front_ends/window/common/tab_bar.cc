#include "app/front_ends/window/common/tab_bar.h"

#include <algorithm>
#include <string>
#include <utility>

namespace ui {
namespace {

constexpr float kTabRowStep = 28, kTabButton = 24, kLeastTabGap = 7;
constexpr scene::Style kBrokenCount{.size = 13, .weight = 600};

std::string broken_count(const explain::ChecksView& checks) {
  return std::to_string(checks.broken);
}

// The width of the mark after "Checks". A small window only marks unexpected violations.
float check_mark_room(const PanelContext& c) {
  if (c.layout.tabbed) return c.checks.unexpected > 0 ? 18 : 0;
  if (c.checks.broken == 0) return 20;
  return 26 + c.gui.fonts->width(broken_count(c.checks), kBrokenCount.size, kBrokenCount.face,
                                 kBrokenCount.weight);
}

// Draws a check mark if all properties hold, or a dotted circle if that is not known yet. Otherwise
// draws a warning sign and the number of broken properties. The sign is only an outline if the run
// expects them to break.
void draw_check_mark(const PanelContext& c, Surface& s, float x, float y) {
  const scene::Theme& t = s.t();
  const bool alarm = c.checks.unexpected > 0;
  if (c.layout.tabbed) {
    if (alarm) scene::draw_warning(s.pen(), x + 11, y, 0.75f, t.danger, true);
  } else if (c.checks.broken > 0) {
    scene::draw_warning(s.pen(), x + 14, y, 0.8f, t.danger, alarm);
    s.list().text(x + 25, y + 5, broken_count(c.checks),
                  colored(kBrokenCount, alarm ? t.danger : t.ink2));
  } else if (c.checks.checking || c.checks.covered || c.checks.held == 0) {
    s.list().circle(x + 13, y, 4.5f, s.pen().dotted(t.ink3, 1.6f, 3.5f));
  } else {
    scene::draw_icon(s.pen(), scene::Icon::kCheck, x + 13, y, t.ink2, 0.9f);
  }
}

// Draws a tab's title, underlined if the tab is chosen. Returns its right edge.
float draw_tab(Surface& s, scene::Point at, float size, const PageTab& tab) {
  const bool on = tab.chosen;
  const scene::Theme& t = s.t();
  const std::string word = tr(tab.title);
  // Reserve the width of the title in bold, so that the tabs do not move when one is chosen.
  const float w = s.list().width(word, {.size = size, .weight = 600});
  const Touch touch = s.touch(tab.name, {at.x - 4, at.y - 8, w + 8, 32});
  const scene::Color ink = on || touch.hovered ? t.ink : t.ink2;
  s.list().text(at.x, at.y + 12, word, {.size = size, .color = ink, .weight = on ? 600 : 400});
  if (on) s.list().rect({at.x, at.y + 23, w, 2 * t.line}, 0, {.fill = t.accent});
  if (touch.clicked) tab.choose();
  return at.x + w;
}

bool touch_tab_button(Surface& s, const std::string& name, const scene::Box& box, std::string tip) {
  const Touch touch = s.touch(name, box);
  s.tip(name, touch, {std::move(tip)});
  if (touch.hovered) s.list().rect(box, 5, {.fill = s.t().select});
  return touch.clicked;
}

void draw_close_button(Surface& s, const scene::Box& box, bool& open) {
  if (touch_tab_button(s, "pane.close", box, tr("Close") + " [Esc]")) open = false;
  const float x = box.x + box.w / 2, y = box.y + box.h / 2;
  for (const float d : {-4.5f, 4.5f})
    s.list().line({x - 4.5f, y - d}, {x + 4.5f, y + d},
                  {.stroke = s.t().ink3, .width = 1.5f, .round = true});
}

}  // namespace

TabBar::TabBar(PanelContext& c, std::vector<PageTab> all, const scene::Box& room)
    : c_(c), width_(room.w), size_(c.layout.tabbed ? 13 : 14) {
  constexpr float kLeastForTwoRows = 120;
  const bool cramped = gap_for(all) < kLeastTabGap;
  if (cramped && room.h < kLeastForTwoRows) {
    size_ = 12;
  } else if (cramped) {
    const auto middle = all.end() - static_cast<std::ptrdiff_t>(all.size() / 2);
    rows_.emplace_back(all.begin(), middle);
    all.erase(all.begin(), middle);
  }
  rows_.push_back(std::move(all));
}

float TabBar::gap_for(const std::vector<PageTab>& row) const {
  // Half of the button at the right lies in the margin.
  float spare = width_ - 2 * pane_margin(c_.layout) - kTabButton / 2;
  for (const PageTab& tab : row) {
    spare -= c_.gui.fonts->width(tr(tab.title), size_, scene::Face::kSans, 600);
    if (tab.has_verdict) spare -= check_mark_room(c_);
  }
  return std::clamp(spare / static_cast<float>(row.size()), 2.0f, 22.0f);
}

float TabBar::height() const { return 12 + kTabRowStep * static_cast<float>(rows_.size()); }

void TabBar::draw(const scene::Box& box, bool& pane_open, const Piece* aside) const {
  Pane s(c_.gui, "###pane_tabs", box, c_.gui.theme->panel);
  const float x = pane_margin(c_.layout);
  float y = 13, end = x;
  for (const std::vector<PageTab>& row : rows_) {
    const float gap = aside != nullptr ? std::min(gap_for(row), 14.0F) : gap_for(row);
    float left = x;
    for (const PageTab& tab : row) {
      left = draw_tab(s, {left, y}, size_, tab);
      if (tab.has_verdict) {
        draw_check_mark(c_, s, left, y + 7);
        left += check_mark_room(c_);
      }
      end = left;
      left += gap;
    }
    y += kTabRowStep;
  }
  const scene::Box last{s.w() - x - kTabButton / 2, y - kTabRowStep - 7, kTabButton, kTabRowStep};
  if (!c_.layout.narrow) draw_close_button(s, last, pane_open);
  if (aside != nullptr) {
    const scene::Point size = aside->size(s, s.w());
    const float left = (c_.layout.narrow ? s.w() - x : last.x - 2) - size.x;
    if (end + 12 <= left) aside->draw(s, {left, last.y + (last.h - size.y) / 2, size.x, size.y});
  }
  const float edge = s.h() - 1.5f;
  s.list().line({0, edge}, {s.w(), edge}, {.stroke = s.t().divider, .width = 1});
}

}  // namespace ui
