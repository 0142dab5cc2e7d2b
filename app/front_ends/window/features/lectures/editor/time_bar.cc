// The lecture editor's foot: the minutes of all scenes, against the length of the class.
#include <algorithm>

#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/requests.h"

namespace ui::lecture_screen {
namespace {

void draw_minute_figures(PanelContext& c, LectureEditor& editor, Surface& s,
                         const scene::Box& box) {
  const own_lecture::LectureDraft& draft = editor.draft();
  const scene::Style plain{.size = 16, .color = s.t().ink2};
  const float y = box.y + 24;
  float x = put_line(
      s, box.x, y - 4, std::to_string(draft.minutes()), box.w,
      {.size = draft.minutes() < 1000 ? 40.0F : 24.0F, .color = s.t().accent, .weight = 600});
  // The field stands in the middle of a sentence, which other languages order differently.
  const std::string around = tr("of {1} minutes", "|");
  x = put_line(s, x + 10, y, around.substr(0, around.find('|')), box.w, plain) + 4;
  if (const auto minutes = minutes_field(s, editor.view, "editor.planned", {x, y - 17, 52, 34},
                                         draft.planned_minutes()))
    c.out.emplace_back(EditLecture{LectureEdit::kSetPlanned, 0, *minutes});
  put_line(s, x + 56, y, around.substr(around.find('|') + 1), box.w, plain);
  const auto optional = std::count_if(draft.scenes().begin(), draft.scenes().end(),
                                      [](const auto& one) { return one.scene.optional; });
  if (optional == 0) return;
  put_line(s, box.x, box.y + 62,
           optional == 1 ? tr("{1} without the optional scene", draft.minutes(false))
                         : tr("{1} without the optional scenes", draft.minutes(false)),
           box.w, soft_text(s));
}

void draw_time_block(PanelContext& c, LectureEditor& editor, Surface& s, const scene::Box& box,
                     std::size_t number) {
  const own_lecture::DraftScene& one = editor.draft().scenes()[number];
  const std::string name = "editor.time:" + std::to_string(number + 1);
  const Touch touch = s.touch(name, box, true, false);
  s.tip(name, touch, {one.title(), tr("{1} min", one.scene.minutes)});
  if (touch.clicked) c.out.emplace_back(EditLecture{LectureEdit::kChoose, number});
  scene::Paint paint{.fill = s.t().raised,
                     .stroke = s.t().outlined ? s.t().divider : scene::Color{}};
  if (one.scene.optional) paint = s.pen().dashed(s.t().control, 2, 5, 6);
  if (number == editor.chosen())
    paint = {s.t().select, s.t().accent, 2, paint.dash_on, paint.dash_off};
  s.list().rect(box, std::min(8.0F, box.w / 2), paint);
  const scene::Style style = colored(soft_text(s, scene::Anchor::kMiddle), s.t().ink);
  for (const std::string& label : {one.title(), own_lecture::kind_words(*one.facts)}) {
    if (s.list().width(label, style) > box.w - 4) continue;
    put_line(s, box.x + box.w / 2, box.y + box.h / 2, label, box.w, style);
    break;
  }
}

void draw_time_scale(const own_lecture::LectureDraft& draft, Surface& s, const scene::Box& bar,
                     float unit) {
  const std::uint64_t total = draft.minutes(), planned = draft.planned_minutes();
  scene::Style style = soft_text(s, scene::Anchor::kEnd);
  std::string balance = total < planned ? tr("{1} min free", planned - total) : "";
  if (total > planned) {
    const float limit = bar.x + unit * static_cast<float>(planned);
    s.list().rect({limit, bar.bottom() + 4, bar.right() - limit, 4}, 2, {.fill = s.t().warn});
    balance = tr("{1} min over", total - planned);
    style = bold(colored(style, s.t().warn));
  }
  const float y = bar.bottom() + 21, end = bar.w - s.list().width(balance, style) - 48;
  put_line(s, bar.right(), y, balance, bar.w, style);
  std::uint64_t every = 5;
  while (unit * static_cast<float>(every) < 120) every *= 2;
  for (std::uint64_t minute = 0; unit * static_cast<float>(minute) < end; minute += every)
    put_line(s, bar.x + unit * static_cast<float>(minute), y, std::to_string(minute), 60,
             soft_text(s));
}

}  // namespace

void draw_time_bar(PanelContext& c, LectureEditor& editor, const scene::Box& box, float margin,
                   float bar_left) {
  Pane s(c.gui, "###editor.time", box, c.gui.theme->panel);
  const own_lecture::LectureDraft& draft = editor.draft();
  const scene::Box bar{bar_left, box.h / 2 - 34, s.w() - margin - bar_left,
                       box.h < 100 ? 42.0F : 48.0F};
  draw_minute_figures(c, editor, s, {margin, bar.y, bar_left - margin - 8, bar.h});
  if (bar.w < 160) return;
  const float unit = bar.w / static_cast<float>(std::max(draft.minutes(), draft.planned_minutes()));
  float x = bar.x;
  for (std::size_t i = 0; i < draft.scenes().size(); ++i) {
    const float width = unit * static_cast<float>(draft.scenes()[i].scene.minutes);
    draw_time_block(c, editor, s, {x, bar.y, std::max(width - 4, width / 2), bar.h}, i);
    x += width;
  }
  if (x + 4 < bar.right())
    s.list().rect({x, bar.y, bar.right() - x, bar.h}, 8, {.fill = s.t().sunken});
  draw_time_scale(draft, s, bar, unit);
}

}  // namespace ui::lecture_screen
