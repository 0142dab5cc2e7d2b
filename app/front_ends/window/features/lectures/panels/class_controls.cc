#include "app/front_ends/window/features/lectures/panels/class_controls.h"

#include <string>
#include <utility>

#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using presenting::Overlay;

// Returns "" for a mark that takes no clicks.
std::string widget_of_mark(const picture::Mark& mark) {
  using picture::MarkKind;
  switch (mark.kind) {
    case MarkKind::kNode:
      return "node:" + raft::node_name(mark.node);
    case MarkKind::kMessage:
      return "class.message:" + std::to_string(mark.number);
    case MarkKind::kCut:
      return "class.cut:" + raft::node_name(mark.node) + "-" + raft::node_name({mark.number});
    case MarkKind::kPartition:
      return "class.partition:" + std::to_string(mark.number + 1);
    case MarkKind::kOption:
      return "question.answer:" + std::to_string(mark.number + 1);
    default:
      return "";
  }
}

// The marks stay until the next frame, because Audience keeps them.
void name_class_marks(PanelContext& c, const Surface& s, const picture::Marks& marks) {
  c.gui.widgets.add_later(
      [&marks, origin = s.at(0, 0), k = c.gui.k, wall = c.gui.picture,
       asks = c.part<Audience>().board().question.open](WidgetRegistry::Places& all) {
        for (const picture::Mark& mark : marks) {
          const std::string name = widget_of_mark(mark);
          if (name.empty() || (mark.kind == picture::MarkKind::kOption && !asks)) continue;
          all[(wall ? "wall." : "") + name] = {
              {origin.x + k * mark.box.x, origin.y + k * mark.box.y},
              {origin.x + k * mark.box.right(), origin.y + k * mark.box.bottom()}};
        }
      });
}

// The overlay reads the mouse itself. These widgets are for Tab, Enter, tooltips and the UI dump.
void add_button_widgets(PanelContext& c, Surface& s, Overlay& overlay) {
  Acting& acting = c.part<Audience>().acting();
  for (const picture::ButtonFace* button : overlay.buttons()) {
    const scene::Box& box = button->box;
    if (c.gui.picture) {
      c.gui.widgets.add("wall." + button->name, s.at(box.x, box.y), s.at(box.right(), box.bottom()),
                        button->enabled);
      continue;
    }
    const Touch touch = s.touch(button->name, box, button->enabled);
    acting.labels[button->name] = touch.focused && !button->what.empty()
                                      ? tr("{1}: {2}", button->label, button->what)
                                      : button->label;
    if (c.layout.notes) s.tip(button->name, touch, {button->what});
    if (!touch.focused) continue;
    overlay.wake();
    if (c.gui.press) acting.ask(overlay.press(*button));
  }
}

Overlay::Pointer pointer_on(const PanelContext& c, const Surface& s, const Overlay& overlay) {
  const bool over = c.state.dialog.open == Dialog::kNone &&
                    ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem);
  Overlay::Pointer pointer{.pressed = over && ImGui::IsMouseClicked(ImGuiMouseButton_Left),
                           .down = ImGui::IsMouseDown(ImGuiMouseButton_Left)};
  // A drag may leave the picture.
  if (over || (overlay.is_gripped() && ImGui::IsMousePosValid())) pointer.at = s.mouse();
  return pointer;
}

}  // namespace

std::optional<std::size_t> draw_class_controls(PanelContext& c, Surface& s,
                                               const scene::Theme& theme, Acting::Screen screen,
                                               const Overlay::Ground& ground) {
  Acting& acting = c.part<Audience>().acting();
  Overlay& overlay = acting.overlay(screen);
  const scene::Pen pen{s.list(), theme};
  overlay.lay(s.list().measure(), ground, acting.offered(overlay.is_visible()));
  const Overlay::Pointer pointer = pointer_on(c, s, overlay);
  presenting::Intent intent = overlay.point(ground, pointer);
  overlay.draw(pen, ground);
  add_button_widgets(c, s, overlay);
  if (screen != Acting::Screen::kLecturerBar) {
    picture::draw_drag(pen, ground.frame, ground.marks, acting.drag());
    name_class_marks(c, s, ground.marks);
    // A node's menu has the rarer faults.
    if (s.touch("stage", ground.frame.box, true, false).right_clicked) {
      if (const auto* node = mark_at(ground.marks, picture::MarkKind::kNode, s.mouse()))
        open_menu_on(c.state, scene::Target::of_node(node->node));
    }
  }
  if (const auto* option = std::get_if<presenting::intent::PickOption>(&intent))
    return option->place;
  acting.ask(std::move(intent));
  return std::nullopt;
}

}  // namespace ui
