#include "app/front_ends/window/features/welcome/drawings/spotlight.h"

#include <algorithm>

#include "app/front_ends/window/widgets/widgets.h"

namespace ui::drawing {
namespace {

constexpr float kCardCorner = 10;

// Places the card below, above, left or right of `lit`. Centres it if no side has room.
scene::Box card_next_to(const Surface& s, const scene::Box& lit, scene::Point size) {
  constexpr float kApart = 20, kEdge = 6;
  scene::Box card{(s.w() - size.x) / 2, (s.h() - size.y) / 2, size.x, size.y};
  const bool below = lit.bottom() + kApart + card.h < s.h();
  if (below || lit.y - kApart - card.h > 0) {
    card.y = below ? lit.bottom() + kApart : lit.y - kApart - card.h;
    card.x = lit.x + (lit.w - card.w) / 2;
  } else if (lit.x - kApart - card.w > 0) {
    card.x = lit.x - kApart - card.w;
  } else if (lit.right() + kApart + card.w < s.w()) {
    card.x = lit.right() + kApart;
  }
  card.x = std::clamp(card.x, kEdge, std::max(kEdge, s.w() - card.w - kEdge));
  return card;
}

}  // namespace

scene::Box draw_spotlight(Surface& s, const scene::Box& lit, scene::Point card_size) {
  const scene::Theme& t = s.t();
  const scene::Paint veil{.fill = t.canvas.faded(0.62f)};
  s.list().rect({0, 0, s.w(), lit.y}, 0, veil);
  s.list().rect({0, lit.bottom(), s.w(), s.h() - lit.bottom()}, 0, veil);
  s.list().rect({0, lit.y, lit.x, lit.h}, 0, veil);
  s.list().rect({lit.right(), lit.y, s.w() - lit.right(), lit.h}, 0, veil);
  s.list().rect({lit.x + 1, lit.y + 1, lit.w - 2, lit.h - 2}, 6,
                {.stroke = t.accent, .width = 2 * t.line});
  const scene::Box card = card_next_to(s, lit, card_size);
  draw_floating(s.pen(), card, kCardCorner);
  return card;
}

}  // namespace ui::drawing
