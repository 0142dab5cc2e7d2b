// Covers the window while it waits for the user's own core, and says how to cancel. No panel is
// drawn meanwhile.
#include <algorithm>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/state/waiting.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"
#include "app/front_ends/window/widgets/own_field.h"

namespace ui {

void draw_waiting(const Gui& gui, const Waiting& waiting) {
  imgui::keep_field();
  scene::DisplayList list(*gui.fonts);
  const scene::Theme& t = *gui.theme;
  const float w = gui.display.x / gui.k, h = gui.display.y / gui.k;
  const float x = w / 2, y = h / 2 - 30, room = w - 48;
  const auto line = [&](float at, const std::string& text, scene::Style style) {
    style.anchor = scene::Anchor::kMiddle;
    list.text(x, at, scene::shortened(list.measure(), text, room, style), style);
  };
  list.rect({0, 0, w, h}, 0, {.fill = t.canvas});
  line(y, waiting.what, {.size = 22, .color = t.ink, .weight = 600});
  line(y + 30, waiting.command, {.size = 15, .color = t.ink2, .face = scene::Face::kMono});
  line(y + 62, waiting.more, {.size = 14, .color = t.ink2});
  if (waiting.permille) {
    const float whole = std::min(320.0f, room),
                done = whole *
                       static_cast<float>(std::min<std::uint64_t>(*waiting.permille, 1000)) / 1000;
    list.rect({x - whole / 2, y + 84, whole, 6}, 3, {.fill = t.sunken});
    list.rect({x - whole / 2, y + 84, std::max(6.0f, done), 6}, 3, {.fill = t.accent});
  }
  draw(list, *ImGui::GetForegroundDrawList(), {0, 0}, *gui.fonts);
}

}  // namespace ui
