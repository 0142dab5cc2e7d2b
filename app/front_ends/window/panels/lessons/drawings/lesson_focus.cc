// Highlights the nodes, links and panels that a lesson's step points at.
#include <algorithm>

#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"
#include "app/pictures/scene/ring.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

const lesson::Focus* focus_of(const PanelContext& c) {
  if (c.lesson == nullptr || c.lesson->away) return nullptr;
  return c.lesson->walk().focus();
}

// The box of a panel. It is empty if the layout does not show the panel.
scene::Box place_of(const PanelContext& c, const std::string& panel) {
  const Layout& l = c.layout;
  if (panel == "ring" || panel == "sequence") return l.stage;
  if (panel == "logs") return l.has_logs ? l.logs : scene::Box{};
  if (panel == "console" || panel == "tape") return l.time;
  if (panel == "faults") return l.has_faults ? l.faults : scene::Box{};
  if (panel == "lesson") return l.has_lesson ? l.lesson : scene::Box{};
  return l.has_pane ? l.pane : scene::Box{};
}

}  // namespace

void draw_ring_focus(PanelContext& c, Surface& s, const scene::RingLayout& ring) {
  const lesson::Focus* focus = focus_of(c);
  if (focus == nullptr) return;
  const scene::Theme& t = s.t();
  const auto place = [&](raft::NodeId node) -> const scene::Point* {
    const auto found = ring.places.find(node);
    return found == ring.places.end() ? nullptr : &found->second;
  };
  for (const lesson::FocusItem& item : focus->items) {
    if (item.kind == lesson::FocusKind::kLink) {
      const scene::Point *from = place(item.node), *to = place(item.to);
      if (from == nullptr || to == nullptr) continue;
      const scene::Lane lane = scene::lane(*from, *to, ring.r + 26, ring.lane_offset);
      s.list().line(lane.from, lane.to,
                    {.stroke = t.accent.faded(0.16f), .width = 2 * ring.message_r});
    } else if (item.kind == lesson::FocusKind::kNode) {
      const scene::Point* at = place(item.node);
      if (at == nullptr) continue;
      // The highlight lies outside the rings that show the role, and ends before the node's card.
      const float width = 5 * t.line, r = ring.r + ring.card_gap - 4 - width / 2;
      s.list().circle(at->x, at->y, r, {.stroke = t.accent.faded(0.4f), .width = width});
    }
  }
}

std::vector<std::uint64_t> focused_entries(const PanelContext& c) {
  std::vector<std::uint64_t> out;
  if (const lesson::Focus* focus = focus_of(c)) {
    for (const lesson::FocusItem& item : focus->items)
      if (item.kind == lesson::FocusKind::kLog) out.push_back(item.index);
  }
  return out;
}

void draw_panel_focus(PanelContext& c) {
  const lesson::Focus* focus = focus_of(c);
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
