// A rule and a title for panels that do not use a Column.
#include "app/front_ends/window/panels/pages/pane.h"

namespace ui {

void draw_rule(Surface& s, float x, float y, float w) {
  s.list().line({x, y}, {x + w, y}, {.stroke = s.t().divider, .width = 1});
}

void draw_section(Surface& s, float x, float y, float w, const std::string& title,
                  const std::string& right) {
  s.list().text(x, y, title, {.size = 14, .color = s.t().ink, .weight = 600});
  if (!right.empty())
    s.list().text(x + w, y, right,
                  {.size = 13, .color = s.t().ink3, .anchor = scene::Anchor::kEnd});
}

}  // namespace ui
