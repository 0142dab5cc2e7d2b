#include "app/front_ends/window/features/watch/panels/bar.h"

namespace ui {

void draw_bar_frame(Surface& s, const scene::Box& box) {
  const scene::Theme& t = s.t();
  s.list().rect(box, 6, {.fill = t.raised, .stroke = t.control.faded(0.45F), .width = t.line});
}

bool bar_part(Surface& s, const std::string& name, const scene::Box& box,
              const ButtonOptions& options) {
  const scene::Theme& t = s.t();
  const Touch touch = s.touch(name, box, options.enabled);
  const bool open = options.kind == ButtonKind::kChosen;
  // After a click, the tooltip would cover the rows that show its effect. It waits until the
  // pointer has left.
  ImGuiStorage& memory = *ImGui::GetStateStorage();
  const ImGuiID id = ImGui::GetID(name.c_str());
  const bool used = (touch.hovered || touch.focused) && (touch.clicked || memory.GetBool(id));
  memory.SetBool(id, used);
  if (!open && !used) s.tip(name, touch, options.tip);
  if (open || (touch.hovered && options.enabled))
    s.list().rect(box.inset(1), 5, {.fill = touch.held ? t.divider : t.select});
  if (options.label.empty()) return touch.clicked;
  if (!options.enabled) s.list().push_alpha(0.42F);
  s.list().text_within(box.x + box.w / 2, box.y + box.h / 2 + 5, options.label, box.w,
                       {.size = 14, .color = t.ink, .anchor = scene::Anchor::kMiddle});
  if (!options.enabled) s.list().pop_alpha();
  return touch.clicked;
}

Tip bar_tip(Action action) {
  const ActionInfo& row = info(action);
  std::string what = tr(row.what);
  if (const std::string key = key_of(row); !key.empty()) what += " [" + key + "]";
  return {what, tr(row.more), ""};
}

float bar_label_width(Surface& s, const std::string& label) {
  return s.list().width(label, {.size = 14});
}

void draw_bar_arrow(Surface& s, scene::Point centre, BarArrow way, bool enabled) {
  const float x = centre.x, y = centre.y;
  const float tip = way == BarArrow::kLeft || way == BarArrow::kUp ? -2.0F : 2.0F;
  if (way == BarArrow::kDown || way == BarArrow::kUp) {
    s.list().path({{x - 4, y - tip}, {x, y + tip}, {x + 4, y - tip}}, false,
                  {.stroke = enabled ? s.t().ink2 : s.t().ink2.faded(0.42F), .width = 1.5F});
  } else {
    s.list().path({{x - tip, y - 4}, {x + tip, y}, {x - tip, y + 4}}, false,
                  {.stroke = s.t().ink, .width = 1.5F});
  }
}

void draw_bar_divider(Surface& s, scene::Point centre) {
  s.list().line({centre.x, centre.y - 11}, {centre.x, centre.y + 11},
                {.stroke = s.t().divider, .width = 1});
}

}  // namespace ui
