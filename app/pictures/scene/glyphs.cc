#include "app/pictures/scene/glyphs.h"

#include <algorithm>
#include <string>
#include <vector>

namespace scene {
namespace {

void draw_hatching(const Pen& pen, Box box, Color color) {
  pen.list.push_clip(box);
  for (float x = box.x; x < box.right() + box.h; x += 9)
    pen.list.line({x - box.h, box.bottom()}, {x, box.y}, pen.stroked(color, 1.1f));
  pen.list.pop_clip();
}

}  // namespace

std::string short_count(std::uint64_t value) {
  if (value < 10000) return std::to_string(value);
  if (value < 1000000) return std::to_string(value / 1000) + "k";
  return std::to_string(value / 1000000) + "M";
}

void draw_covered(const Pen& pen, Box box) {
  const Box inner = box.inset(1);
  pen.list.rect(inner, 4, {.fill = pen.t.sunken});
  draw_hatching(pen, inner, pen.t.control.faded(0.35f));
  const float size = std::clamp(box.h * 0.6f, 10.0f, 17.0f), mid = box.x + box.w / 2;
  const float half = size * 0.7f;
  pen.list.rect({mid - half, box.y + 1, 2 * half, box.h - 2}, 0, {.fill = pen.t.sunken});
  pen.list.text(mid, box.y + box.h / 2 + size * 0.36f, "?",
                {.size = size, .color = pen.t.ink2, .weight = 600, .anchor = Anchor::kMiddle});
}

void draw_warning(const Pen& pen, float x, float y, float k, Color color, bool solid) {
  Paint paint{.stroke = color, .width = 1.6f * k};
  if (solid) paint.fill = color;
  pen.list.path({{x, y - 8 * k}, {x + 8 * k, y + 6 * k}, {x - 8 * k, y + 6 * k}}, true, paint);
  const Color c = solid ? pen.t.canvas : color;
  pen.list.line({x, y - 2.6f * k}, {x, y + 1.4f * k}, {.stroke = c, .width = 1.8f * k});
  pen.list.circle(x, y + 3.8f * k, 1.05f * k, {.fill = c});
}

void draw_selection(const Pen& pen, float x, float y, float r, float width) {
  for (const float a : {45.0f, 135.0f, 225.0f, 315.0f})
    pen.list.arc(x, y, r, a - 17, a + 17, pen.rounded(pen.t.accent, width));
}

void draw_not_equal(const Pen& pen, float x, float y, float r, bool filled) {
  const Paint hollow = pen.stroked(pen.t.accent, 1.5f).with_fill(pen.t.canvas);
  pen.list.circle(x, y, r, filled ? Paint{.fill = pen.t.accent} : hollow);
  Paint bar = pen.stroked(filled ? pen.t.on_accent : pen.t.accent, std::max(1.4f, r * 0.2f));
  const float w = r * 0.5f, d = r * 0.22f;
  pen.list.line({x - w, y - d}, {x + w, y - d}, bar);
  pen.list.line({x - w, y + d}, {x + w, y + d}, bar);
  pen.list.line({x - w * 0.6f, y + r * 0.6f}, {x + w * 0.6f, y - r * 0.6f}, bar);
}

void draw_icon(const Pen& pen, Icon icon, float x, float y, Color c, float k) {
  DisplayList& list = pen.list;
  const Paint fill{.fill = c};
  const auto stroke = [&](float width) {
    return Paint{.stroke = c, .width = width * k, .round = true};
  };
  const auto at = [&](float dx, float dy) { return Point{x + dx * k, y + dy * k}; };
  const auto box = [&](float dx, float dy, float w, float h) {
    return Box{x + dx * k, y + dy * k, w * k, h * k};
  };
  switch (icon) {
    case Icon::kPlay:
      list.path({at(-5, -7), at(7, 0), at(-5, 7)}, true, fill);
      break;
    case Icon::kPause:
      list.rect(box(-6, -7, 4.5f, 14), 1, fill);
      list.rect(box(1.5f, -7, 4.5f, 14), 1, fill);
      break;
    case Icon::kTick:
      list.circle(x, y, 7 * k, stroke(1.8f));
      list.line(at(0, 0), at(0, -4.5f), stroke(1.8f));
      list.line(at(0, 0), at(3.2f, 0), stroke(1.8f));
      break;
    case Icon::kBook:
      list.rect(box(-9, -9, 18, 18), 3 * k, stroke(1.8f));
      list.line(at(-3.5f, -9), at(-3.5f, 9), stroke(1.8f));
      list.line(at(0.5f, -4), at(5.5f, -4), stroke(1.8f));
      list.line(at(0.5f, 0), at(5.5f, 0), stroke(1.8f));
      break;
    case Icon::kCheck:
      list.path({at(-5, 0), at(-1.5f, 4), at(5.5f, -4.5f)}, false, stroke(2.2f));
      break;
    case Icon::kCross:
      list.line(at(-4.5f, -4.5f), at(4.5f, 4.5f), stroke(2.2f));
      list.line(at(-4.5f, 4.5f), at(4.5f, -4.5f), stroke(2.2f));
      break;
    case Icon::kRing:
      list.circle(x, y, 8.5f * k, stroke(2.2f));
      for (int a = 0; a < 360; a += 72) {
        const Point p = polar(x, y, 8.5f * k, static_cast<float>(a));
        list.circle(p.x, p.y, 2.6f * k, fill);
      }
      break;
    case Icon::kHand:
      list.path({at(-5, -9), at(8, 3), at(1.4f, 3.6f), at(4.6f, 9.4f), at(1.8f, 10.8f),
                 at(-1.2f, 4.8f), at(-5, 8.6f)},
                true, stroke(1.8f));
      break;
    case Icon::kOpen:
      list.path({at(-10, 8), at(-10, -7), at(-3.5f, -7), at(-1, -4), at(8, -4), at(8, 0)}, false,
                stroke(1.8f));
      list.path({at(-10, 8), at(-6, 0), at(11, 0), at(7.5f, 8)}, true, stroke(1.8f));
      break;
    case Icon::kRestart:
      list.path({at(-4, 4), at(0, -5), at(4, 4)}, true, fill);
      break;
    case Icon::kHeal:
      list.line(at(-5.5f, 0), at(5.5f, 0), stroke(2.2f));
      list.line(at(-2.5f, -4), at(-2.5f, 4), stroke(2.2f));
      list.line(at(2.5f, -4), at(2.5f, 4), stroke(2.2f));
      break;
  }
}

}  // namespace scene
