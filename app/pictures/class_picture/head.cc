#include "app/pictures/class_picture/head.h"

#include <algorithm>
#include <array>
#include <string>

#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kHeadGap = 28, kClockSign = 28, kBadgeSides = 32, kBadgeGap = 8;

float badge_width(const Ruler& ruler, const words::Phrase& text, float room) {
  return text.empty() ? 0 : std::min(room, ruler.width(text.text(), kSmallestText) + kBadgeSides);
}

void draw_badge(const Brush& brush, const Box& box, const words::Phrase& text, Color fill) {
  if (box.w < 2 * kBadgeSides) return;
  const scene::PartScope part(brush.list(), scene::PartKind::kWarning);
  const Type type{.color = brush.colours().on_ink, .anchor = Anchor::kMiddle};
  brush.box({box.x, box.y, box.w, 12}, 0, fill);
  brush.box(box, 10, fill);
  brush.label(centre_of(box), brush.fitted(text.text(), type, box.w - kBadgeSides / 2), type);
}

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

Box badges_box(const Ruler& ruler, const Content& content, const Box& room) {
  const float red = badge_width(ruler, content.warning, room.w);
  const float grey = badge_width(ruler, content.changes, room.w);
  const float width = std::min(room.w, red + grey + (red > 0 && grey > 0 ? kBadgeGap : 0));
  return {room.right() - width, room.y, width, kBadgeHeight};
}

Box draw_badges(const Brush& brush, const Content& content, const Box& room) {
  const Box box = badges_box(brush, content, room);
  const float red = badge_width(brush, content.warning, room.w);
  draw_badge(brush, {box.right() - red, box.y, red, box.h}, content.warning,
             brush.colours().danger);
  draw_badge(brush, {box.x, box.y, box.w - (red > 0 ? red + kBadgeGap : 0), box.h}, content.changes,
             brush.colours().second_ink);
  return box;
}

}  // namespace picture
