// The small picture of a step: the class picture at its end, without words.
#include "app/front_ends/window/common/scaled_copy.h"
#include "app/front_ends/window/features/story/panels/story.h"

namespace ui::drawing {

Piece step_picture(PanelContext& c, std::size_t step) {
  return piece::picture({84, 46}, [&c, step](Surface& s, const scene::Box& box) {
    constexpr float kScale = 0.11F, kMargin = 24;
    const presenting::Deck* deck = c.part<Storytelling>().view().deck();
    if (deck == nullptr) return;
    const std::size_t press = c.part<Storytelling>().view().press_of(
        step, c.part<Storytelling>().document()->played()->span_of(step).to);
    scene::DisplayList large(s.list().measure());
    picture::draw({large, s.t()}, {{0, 0, box.w / kScale, box.h / kScale}, 1, true, kMargin},
                  {deck->scene().content(press), deck->scene().needs(press), {}});
    copy_scaled(large, {box.x, box.y}, kScale, Texts::kLeftOut, s.list());
    s.list().rect(box, 0, {.stroke = s.t().divider, .width = 1});
  });
}

}  // namespace ui::drawing
