#include "app/front_ends/window/features/step/drawings/stage_signs.h"

#include <utility>
#include <vector>

#include "app/pictures/desk_picture/tape_marks.h"

namespace ui::drawing {

Piece stage_sign(step::Stage::State state) {
  return piece::picture({14, 18}, [state](Surface& s, const scene::Box& box) {
    using State = step::Stage::State;
    constexpr float kRadius = 6;
    const float x = box.x + box.w / 2, y = box.y + box.h / 2;
    const scene::Theme& t = s.t();
    scene::Paint paint = s.pen().stroked(state == State::kWaits ? t.ink2 : t.ink, 1.5F);
    if (state == State::kNothing) paint = s.pen().dashed(t.ink3, 1.2F, 2, 2.7F);
    if (state == State::kDone) paint.fill = t.ink;
    if (state == State::kFailed) paint.fill = paint.stroke = t.danger;
    s.list().circle(x, y, kRadius, paint);
    if (state != State::kRuns) return;
    std::vector<scene::Point> half;
    for (int degrees = 180; degrees <= 360; degrees += 30)
      half.push_back(scene::polar(x, y, kRadius, static_cast<float>(degrees)));
    s.list().path(half, true, {.fill = t.ink});
  });
}

Piece chevron(bool open) {
  return piece::picture({8, 16}, [open](Surface& s, const scene::Box& box) {
    const float x = box.x + box.w / 2, y = box.y + box.h / 2;
    const scene::Paint paint = s.pen().stroked(s.t().ink2, 1.4F);
    if (open) return s.list().path({{x - 4, y - 2}, {x, y + 2}, {x + 4, y - 2}}, false, paint);
    s.list().path({{x - 2, y - 4}, {x + 2, y}, {x - 2, y + 4}}, false, paint);
  });
}

Piece stop_sign() {
  return piece::picture({7, 20}, [](Surface& s, const scene::Box& box) {
    scene::draw_tape_sign(s.pen(), box.x + 4.5F, box.y + box.h / 2, scene::TapeMark::kStop);
  });
}

Piece pill(const scene::Theme& theme, std::string word, bool strong) {
  constexpr float kPadding = 7;
  const Piece label = piece::label(std::move(word), {.size = 12,
                                                     .color = strong ? theme.on_accent : theme.ink2,
                                                     .weight = 600,
                                                     .anchor = scene::Anchor::kMiddle});
  Piece out;
  out.measure = [label](Surface& s, float room) {
    return scene::Point{label.size(s, room).x + 2 * kPadding, line_height(label.style)};
  };
  out.paint = [label, strong](Surface& s, const scene::Box& box) {
    s.list().rect(box, 5,
                  strong ? scene::Paint{.fill = s.t().accent} : s.pen().stroked(s.t().ink3, 1));
    label.draw(s, box);
  };
  return out;
}

}  // namespace ui::drawing
