// What lessons, puzzles and their lists have in common: they stand in the same place.
#include <algorithm>

#include "app/front_ends/window/panels/lessons/lessons.h"

namespace ui {

float guide_margin(const Layout& layout) { return layout.tabbed || layout.small ? 20.0f : 32.0f; }

float draw_guide_head(Surface& s, float x, float w, const std::string& place,
                      const std::string& progress, const std::string& title) {
  const scene::Theme& t = s.t();
  const scene::Style small{.size = 13, .color = t.ink2};
  s.list().text(x, 40, place, small);
  scene::Style right = small;
  right.anchor = scene::Anchor::kEnd;
  s.list().text(x + w, 40, progress, right);
  return paragraph(s, x, 70, title, w, {.size = 22, .color = t.ink, .weight = 600}, 28);
}

float draw_list_head(PanelContext& c, Surface& s, const std::string& name, const std::string& title,
                     Action toggle) {
  const scene::Theme& t = s.t();
  const float x = guide_margin(c.layout), w = s.w() - 2 * x;
  s.list().text(x, 50, title, {.size = 22, .color = t.ink, .weight = 600});
  const std::string key = key_of(info(toggle));
  const Touch close = s.touch(name + ".close", {x + w - 34, 26, 38, 32});
  s.tip(name + ".close", close, {tr("Close the list [{1}]", key), "", ""});
  keycap(s, x + w - keycap_width(s, key), 44, key, close.hovered ? t.ink : t.ink3);
  if (close.clicked) c.out.emplace_back(toggle);
  return 76;
}

Touch draw_list_row(Surface& s, const std::string& name, const scene::Box& box,
                    const std::string& number, bool open) {
  const scene::Theme& t = s.t();
  const Touch touch = s.touch(name, box);
  if (touch.hovered || open) s.list().rect(box, 7, {.fill = t.select});
  // In its middle, or in the first of two lines.
  const float y = box.y + std::min(23.0f, box.h / 2 + 5);
  s.list().text(
      box.x + 32, y, number,
      {.size = 14, .color = t.ink2, .face = scene::Face::kMono, .anchor = scene::Anchor::kEnd});
  return touch;
}

void end_guide_pane(const PanelContext& c, Surface& s, float height) {
  s.content(height);
  s.flush();
  const float edge = c.layout.lesson.x > 0 ? 0.5f : s.w() - 0.5f;
  s.list().line({edge, 0}, {edge, std::max(s.h(), height)}, {.stroke = s.t().divider, .width = 1});
}

}  // namespace ui
