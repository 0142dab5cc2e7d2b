// The borders between panes, which can be dragged.
#include <algorithm>
#include <cmath>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/shell/panels.h"

namespace ui {
namespace {

using scene::Box;

// Handles one draggable border. During a drag, sets `along` to the border's new position. On a
// double click, sets `along` to -1. Returns true in both cases.
bool splitter(PanelContext& c, const char* id, const std::string& name, const Box& box,
              bool upright, float& along) {
  const float k = c.gui.k;
  ImGui::SetNextWindowPos({std::round(box.x * k), std::round(box.y * k)});
  ImGui::SetNextWindowSize({std::max(1.0f, box.w * k), std::max(1.0f, box.h * k)});
  ImGui::Begin(id, nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                   ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoBackground |
                   ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoFocusOnAppearing);
  bool moves = false;
  {
    Surface s(c.gui);
    const Touch touch = s.touch(name, {0, 0, box.w, box.h}, true, false);
    s.tip(name, touch, {tr("Drag to resize. Double-click to reset"), "", ""});
    if (touch.hovered || touch.held) {
      ImGui::SetMouseCursor(upright ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
      const float width = 2 * s.t().line;
      s.list().rect(upright ? Box{box.w / 2 - width / 2, 0, width, box.h}
                            : Box{0, box.h / 2 - width / 2, box.w, width},
                    0, {.fill = s.t().accent});
    }
    const ImGuiIO& io = ImGui::GetIO();
    if (touch.double_clicked) {
      along = -1;
      moves = true;
    } else if (touch.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left, 2)) {
      along = (upright ? io.MousePos.x : io.MousePos.y) / k;
      moves = true;
    }
    s.flush();
  }
  ImGui::End();
  return moves;
}

}  // namespace

void draw_splitters(PanelContext& c) {
  constexpr float kGrab = 6;
  const Layout& l = c.layout;
  float at = 0;
  if (l.has_pane && !l.tabbed) {
    const Box box{l.pane.x - kGrab / 2, l.pane.y, kGrab, l.pane.h};
    if (splitter(c, "###split_pane", "split.pane", box, true, at))
      c.state.pane_width = at < 0 ? 0 : std::clamp(l.w - at, 300.0f, 1200.0f);
  }
  if (l.has_script) {
    const Box box{l.script.right() - 1, l.script.y, kGrab, l.script.h};
    if (splitter(c, "###split_script", "split.script", box, true, at))
      c.state.script_width = std::max(at, 0.0F);
  }
  if (l.has_logs && !l.narrow) {
    const Box box{l.logs.x, l.logs.y - kGrab / 2, l.logs.w, kGrab};
    if (splitter(c, "###split_logs", "split.logs", box, false, at))
      c.state.logs_height = at < 0 ? 0 : std::clamp(l.logs.bottom() - at, 140.0f, 1200.0f);
  }
}

}  // namespace ui
