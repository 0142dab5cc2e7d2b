// Highlights the panels that a lesson's step points at.
#include <algorithm>

#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

// The box of a panel. It is empty if the layout does not show the panel.
scene::Box place_of(const PanelContext& c, const std::string& panel) {
  const Layout& l = c.layout;
  if (panel == "ring" || panel == "sequence") return l.stage;
  if (panel == "clients") return {};  // the stage frames them, because it knows their places
  if (panel == "logs" || (panel == "store" && !l.has_pane))
    return l.has_logs ? l.logs : scene::Box{};
  if (panel == "console" || panel == "tape") return l.time;
  if (panel == "faults") return l.has_faults ? l.faults : scene::Box{};
  if (panel == "lesson") return l.has_lesson ? l.lesson : scene::Box{};
  return l.has_pane ? l.pane : scene::Box{};
}

}  // namespace

void draw_panel_focus(PanelContext& c) {
  const lesson::Focus* focus = c.lesson == nullptr ? nullptr : c.lesson->focus();
  // The frames are drawn in front of everything, so they would cross a dialog, menu or tour.
  const bool covered = c.state.dialog.open != Dialog::kNone || c.gui.menu_open || c.state.tour;
  if (focus == nullptr || covered) return;
  scene::DisplayList list(*c.gui.fonts);
  for (const lesson::FocusItem& item : focus->items) {
    if (item.kind != lesson::FocusKind::kPanel) continue;
    const scene::Box box = place_of(c, item.panel);
    if (box.w <= 0) continue;
    list.rect({box.x + 1.5f, box.y + 1.5f, box.w - 3, box.h - 3}, 4,
              {.stroke = c.gui.theme->accent, .width = 2 * c.gui.theme->line});
  }
  draw(list, *ImGui::GetForegroundDrawList(), {0, 0}, *c.gui.fonts);
}

}  // namespace ui
