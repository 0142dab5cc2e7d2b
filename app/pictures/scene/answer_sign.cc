#include "app/pictures/scene/answer_sign.h"

namespace scene {
namespace {

constexpr float kRadius = 8.5f;

// Draws a clock with two hands. Its rim is an anticlockwise arrow.
void draw_clock_back(const Pen& pen, float x, float y, Color color) {
  const Paint line = pen.rounded(color, 1.9f);
  pen.list.arc(x, y, kRadius, -70, 215, line);
  pen.list.path({{x - 12.2f, y - 5.6f}, {x - 4.4f, y - 4.4f}, {x - 9.6f, y + 1.4f}}, true,
                {.fill = color});
  pen.list.path({{x, y - 4.8f}, {x, y + 0.4f}, {x + 3.6f, y + 2.6f}}, false, line);
}

}  // namespace

void draw_answer_sign(const Pen& pen, AnswerSign sign, float x, float y, Color color) {
  switch (sign) {
    case AnswerSign::kCheck:
      return draw_icon(pen, Icon::kCheck, x, y, color);
    case AnswerSign::kClockBack:
      return draw_clock_back(pen, x, y, color);
    case AnswerSign::kWarning:
      return draw_warning(pen, x, y, 0.95f, color, true);
    case AnswerSign::kDotted:
      return pen.list.circle(x, y, 4.5f, pen.dotted(color, 1.6f, 3.5f));
    case AnswerSign::kDots:
      for (const float dx : {-6.5f, 0.0f, 6.5f}) pen.list.circle(x + dx, y, 2, {.fill = color});
      return;
    case AnswerSign::kMinus:
      pen.list.circle(x, y, kRadius, pen.stroked(color, 1.7f));
      return pen.list.line({x - 4, y}, {x + 4, y}, pen.stroked(color, 1.9f));
    case AnswerSign::kQuestion:
      pen.list.circle(x, y, kRadius, pen.dashed(color, 1.6f, 3.4f, 2.4f));
      pen.list.text(x, y + 4.6f, "?",
                    {.size = 13, .color = color, .weight = 700, .anchor = Anchor::kMiddle});
      return;
  }
}

}  // namespace scene
