// What stands in the place of something that a question of a lesson keeps covered.
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/pictures/scene/log_cells.h"

namespace ui {

float draw_covered_note(Surface& s, float x, float y, float w) {
  scene::draw_covered(s.pen(), {x, y - 17, 34, 25});
  return paragraph(s, x + 46, y, tr("Covered until the next answer"), w - 46,
                   {.size = 14, .color = s.t().ink2}, 20);
}

void draw_sign(PanelContext& c, Surface& s, float x, float y, const sim::Fact& fact, float r) {
  if (!c.run.covers().hides(fact)) return scene::draw_fact_sign(s.pen(), x, y, fact, r);
  s.list().text(
      x, y + 0.7f * r, "?",
      {.size = 2 * r, .color = s.t().ink3, .weight = 600, .anchor = scene::Anchor::kMiddle});
}

}  // namespace ui
