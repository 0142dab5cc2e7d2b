// The fields, check boxes and small pictures of the lecture editor.
#include <algorithm>

#include "app/front_ends/window/common/scaled_copy.h"
#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/meant.h"

namespace ui::lecture_screen {

scene::Style strong_text(const Surface& s) {
  return {.size = 16, .color = s.t().ink, .weight = 600};
}

scene::Style soft_text(const Surface& s, scene::Anchor anchor) {
  return {.size = 14, .color = s.t().ink2, .anchor = anchor};
}

float put_line(Surface& s, float x, float y, const std::string& text, float room,
               const scene::Style& style) {
  return s.list().text_within(x, y + 0.35F * style.size, text, room, style);
}

bool check_box(Surface& s, const std::string& name, const scene::Box& area, bool on) {
  const Touch touch = s.touch(name, area);
  const scene::Box box{area.x + 8, area.y + area.h / 2 - 10, 20, 20};
  if (on) {
    s.list().rect(box, 5, {.fill = s.t().accent});
    scene::draw_icon(s.pen(), scene::Icon::kCheck, box.x + 10, box.y + 10, s.t().on_accent);
  } else {
    s.list().rect(box, 5, s.pen().stroked(touch.hovered ? s.t().accent : s.t().control, 1.5F));
  }
  return touch.clicked;
}

void draw_small_sight(Surface& s, const scene::Box& box, float radius,
                      const presenting::Sight* sight) {
  if (!s.visible(box)) return;
  const scene::Theme& wall = scene::projector_theme();
  s.list().rect(box, radius,
                {.fill = sight == nullptr ? s.t().sunken : wall.canvas, .stroke = s.t().divider});
  if (sight == nullptr) return;
  // The slide's square corners must stay inside the round ones.
  const float height = box.h - radius, width = height * 16 / 9;
  const picture::Frame frame =
      picture::slide_frame({box.x + (box.w - width) / 2, box.y + radius / 2, width, height});
  constexpr float kLeastReadable = 80;
  if (height >= kLeastReadable) {
    sight->draw({s.list(), wall}, frame);
    return;
  }
  // Letters of two pixels look like dirt, so a thumbnail has a faint bar for each text.
  scene::DisplayList slide(s.list().measure());
  sight->draw({slide, wall}, frame);
  drawing::copy_scaled(slide, {}, 1, drawing::Texts::kLeftOut, s.list());
  for (const scene::Shape& shape : slide.shapes()) {
    if (shape.kind != scene::ShapeKind::kText) continue;
    const float thick = 0.6F * shape.style.size;
    s.list().rect({shape.box.x, shape.box.y - thick, shape.box.w, thick}, 0,
                  {.fill = shape.style.color.faded(0.45F)});
  }
}

std::optional<std::string> title_field(Surface& s, LectureView& view, const Field& field) {
  // The lecture trims what is typed, so the field has a text of its own while it has the caret.
  const std::string before = view.field == field.name ? view.typed : field.value;
  std::string text = before;
  bool active = false;
  const scene::Box& box = field.box;
  input(s, field.name, box, text,
        {.hint = field.hint,
         .focus = field.focus,
         .mono = field.style.face == scene::Face::kMono,
         .active = &active,
         .flags = ImGuiInputTextFlags_AutoSelectAll});
  if (active) {
    view.field = field.name;
    view.typed = text;
  } else if (view.field == field.name) {
    view.field.clear();
  }
  if (!active && !field.value.empty()) {
    const bool centred = field.style.anchor == scene::Anchor::kMiddle;
    s.list().rect(box.inset(1), 5, {.fill = s.t().sunken});
    put_line(s, box.x + (centred ? box.w / 2 : 12), box.y + box.h / 2, field.value,
             box.w - (centred ? 4 : 20), field.style);
  }
  return text == before ? std::nullopt : std::optional(text);
}

std::optional<std::size_t> minutes_field(Surface& s, LectureView& view, const std::string& name,
                                         const scene::Box& box, std::uint64_t minutes) {
  const scene::Style style{16, s.t().ink, scene::Face::kMono, 700, scene::Anchor::kMiddle};
  const std::optional<std::string> typed =
      title_field(s, view, {name, box, std::to_string(minutes), style});
  if (!typed) return std::nullopt;
  const std::string digits = characters::as_meant(characters::shown_part(*typed));
  const std::optional<std::uint64_t> number = scenario::to_number(digits.empty() ? "0" : digits);
  if (!number) return std::nullopt;
  return static_cast<std::size_t>(std::min(*number, lesson::kMostLectureMinutes));
}

}  // namespace ui::lecture_screen
