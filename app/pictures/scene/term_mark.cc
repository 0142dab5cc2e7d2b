#include "app/pictures/scene/term_mark.h"
#include "app/simulation/teller/labels.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

namespace scene {
namespace {

// The directions of hatching, as unit vectors. None is horizontal or vertical, because such lines
// strike out or separate entries. Lines that rise to the right also mark a conflict, so the first
// direction falls to the right.
constexpr std::array<Point, 4> kDirections = {
    {{0.707f, 0.707f}, {0.707f, -0.707f}, {0.342f, 0.940f}, {0.342f, -0.940f}}};

std::span<const Point> directions_of(const Theme& theme, raft::Term term) {
  if (term.value <= theme.terms.size()) return {};
  const std::span<const Point> all(kDirections);
  const std::array patterns = {all.subspan(0, 1), all.subspan(1, 1), all.subspan(0, 2),
                               all.subspan(2, 1), all.subspan(3, 1), all.subspan(2, 2)};
  const std::uint64_t round = (term.value - 1) / theme.terms.size();
  return patterns[(round - 1) % patterns.size()];
}

// The lines are light under dark text and dark under light text, so that the text stays readable.
Paint paint_of(const Pen& pen, raft::Term term, TermGround ground) {
  constexpr float kWidth = 1.8f;
  if (ground == TermGround::kOutlined)
    return {.stroke = pen.t.term(term).faded(0.3f), .width = kWidth};
  constexpr Color kLight{255, 255, 255, 120}, kDark{0, 0, 0, 100};
  return {.stroke = pen.t.on_term(term).g < 128 ? kLight : kDark, .width = kWidth};
}

// The gap between hatching and outline. Without it, the outline would look dashed.
float edge_of(const Pen& pen) { return pen.t.outlined ? 1.2f * pen.t.line : 0; }

// The gap between hatching lines. It is small enough that even the smallest shape gets two lines.
float gap_for(float size) { return std::clamp(size / 3, 4.0f, 9.0f); }

// The part of a line that lies inside a shape, as distances along it.
struct Chord {
  float from = 0, to = 0;
};

// Draws parallel lines up to `reach` on both sides of the centre. `inside` returns the part of a
// line to draw. Its arguments are a point on the line, relative to the centre, and the direction.
template <class Inside>
void draw_lines(const Pen& pen, Point centre, Point along, float reach, float gap, Paint paint,
                const Inside& inside) {
  const int count = static_cast<int>(std::ceil(reach / gap));
  for (int i = -count; i < count; ++i) {
    const float offset = (static_cast<float>(i) + 0.5f) * gap;
    const Point through{-along.y * offset, along.x * offset};
    const Chord chord = inside(through, along);
    if (chord.to - chord.from < 1) continue;
    const auto at = [&](float distance) {
      return Point{centre.x + through.x + along.x * distance,
                   centre.y + through.y + along.y * distance};
    };
    pen.list.line(at(chord.from), at(chord.to), paint);
  }
}

// Returns the distances d for which |start + step * d| <= half. REQUIRES: step != 0.
Chord within(float start, float step, float half) {
  const float a = (-half - start) / step, b = (half - start) / step;
  return {std::min(a, b), std::max(a, b)};
}

}  // namespace

void hatch_term(const Pen& pen, Box box, raft::Term term, TermGround ground) {
  const float margin = std::max(1.0f, edge_of(pen));  // also keeps clear of round corners
  const float half_w = box.w / 2 - margin, half_h = box.h / 2 - margin;
  if (half_w <= 0 || half_h <= 0) return;
  for (const Point direction : directions_of(pen.t, term)) {
    const float reach = std::abs(direction.y) * half_w + std::abs(direction.x) * half_h;
    draw_lines(pen, {box.x + box.w / 2, box.y + box.h / 2}, direction, reach,
               gap_for(std::min(box.w, box.h)), paint_of(pen, term, ground),
               [&](Point through, Point along) {
                 const Chord x = within(through.x, along.x, half_w);
                 const Chord y = within(through.y, along.y, half_h);
                 return Chord{std::max(x.from, y.from), std::min(x.to, y.to)};
               });
  }
}

void hatch_term(const Pen& pen, Point centre, float r, raft::Term term, TermGround ground) {
  const float inner = r - edge_of(pen);
  for (const Point direction : directions_of(pen.t, term)) {
    draw_lines(pen, centre, direction, inner, gap_for(2 * r), paint_of(pen, term, ground),
               [inner](Point through, Point /*along*/) {
                 const float square = inner * inner - through.x * through.x - through.y * through.y;
                 const float half = std::sqrt(std::max(0.0f, square));
                 return Chord{-half, half};
               });
  }
}

void draw_term_disc(const Pen& pen, float x, float y, float r, raft::Term term,
                    float hollow_width) {
  if (term.value == 0) {
    pen.list.circle(x, y, r, pen.stroked(pen.t.control, hollow_width).with_fill(pen.t.canvas));
    return;
  }
  pen.list.circle(x, y, r, pen.filled(pen.t.term(term)));
  hatch_term(pen, {x, y}, r, term, TermGround::kFilled);
}

void draw_term_badge(const Pen& pen, float x, float y, float r, raft::Term term,
                     sim::Untold untold) {
  draw_term_disc(pen, x, y, r, term, 1.6f);
  const std::string number = words::figure_text(term.value, untold);
  const float share = number.size() <= 1 ? 1.44f : number.size() == 2 ? 1.2f : 0.85f;
  const float size = std::min(r * share, 15.0f);
  pen.list.text(x, y + size * 0.36f, number,
                {.size = size,
                 .color = pen.t.on_term(term),
                 .face = Face::kMono,
                 .weight = 700,
                 .anchor = Anchor::kMiddle});
}

void draw_term_rect(const Pen& pen, Box box, float radius, raft::Term term) {
  pen.list.rect(box, radius, pen.filled(pen.t.term(term)));
  hatch_term(pen, box, term, TermGround::kFilled);
}

}  // namespace scene
