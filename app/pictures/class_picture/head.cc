#include "app/pictures/class_picture/head.h"

#include <algorithm>
#include <array>
#include <string>

#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kHeadGap = 28, kClockSign = 28;

}  // namespace

// Digits differ in width. With room for the widest, nothing trembles while the ticks pass.
float clock_width(const Ruler& ruler, const Clock& clock) {
  const std::string widest(std::max<std::size_t>(2, std::to_string(clock.tick).size()), '4');
  return kHeadGap + kClockSign +
         ruler.width(words::tr("tick {1}", widest), kSmallestText, Font::kPlain);
}

void draw_clock(const Brush& brush, Point end, const Clock& clock) {
  const Point at{end.x - clock_width(brush, clock) + kHeadGap, end.y};
  const Color ink = brush.colours().second_ink;
  if (clock.runs) {
    brush.shape(std::array<Point, 3>{{{at.x, at.y - 10}, {at.x + 17, at.y}, {at.x, at.y + 10}}},
                ink);
  } else {
    for (const float x : {at.x, at.x + 10}) brush.box({x, at.y - 9, 6, 19}, 1.5F, ink);
  }
  brush.label({at.x + kClockSign, at.y}, words::tr("tick {1}", clock.tick),
              {kSmallestText, ink, Font::kPlain});
}

}  // namespace picture
