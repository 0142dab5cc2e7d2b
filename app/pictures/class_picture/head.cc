#include "app/pictures/class_picture/head.h"

#include <algorithm>
#include <array>
#include <string>

#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kHeadGap = 28, kClockSign = 28, kBadgeSides = 32, kBadgeGap = 8;

// No text is cut, so a badge without room has a shorter text, or none.
struct Badge {
  std::string text{};
  float width = 0;
};
Badge badge_within(const Ruler& ruler, const std::string& text, float room) {
  const float width = text.empty() ? 0 : ruler.width(text, kSmallestText) + kBadgeSides;
  return width <= room ? Badge{text, width} : Badge{};
}

// Returns the grey badge and the red one.
std::array<Badge, 2> badges_within(const Ruler& ruler, const Content& content, float room) {
  const Badge red = badge_within(ruler, content.warning.text(), room);
  if (red.width > 0) room -= red.width + kBadgeGap;
  Badge grey = badge_within(ruler, content.changes.text(), room);
  if (grey.width <= 0 && !content.changes.empty())
    grey = badge_within(ruler, words::tr("Changed"), room);
  return {grey, red};
}

void draw_badge(const Brush& brush, Point corner, const Badge& badge, Color fill) {
  if (badge.width <= 0) return;
  const scene::PartScope part(brush.list(), scene::PartKind::kWarning);
  const Box box{corner.x, corner.y, badge.width, kBadgeHeight};
  brush.box({box.x, box.y, box.w, 12}, 0, fill);
  brush.box(box, 10, fill);
  brush.label(centre_of(box), badge.text,
              {.color = brush.colours().on_ink, .anchor = Anchor::kMiddle});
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
  const auto [grey, red] = badges_within(ruler, content, room.w);
  const float width = grey.width + red.width + (grey.width > 0 && red.width > 0 ? kBadgeGap : 0);
  return {room.right() - width, room.y, width, kBadgeHeight};
}

Box draw_badges(const Brush& brush, const Content& content, const Box& room) {
  const Box box = badges_box(brush, content, room);
  const auto [grey, red] = badges_within(brush, content, room.w);
  draw_badge(brush, {box.x, box.y}, grey, brush.colours().second_ink);
  draw_badge(brush, {box.right() - red.width, box.y}, red, brush.colours().danger);
  return box;
}

}  // namespace picture
