#include "app/pictures/scene/term_mark.h"

#include <gtest/gtest.h>

#include <cmath>
#include <functional>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/signs/signs.h"

namespace scene {
namespace {

using Draw = std::function<void(const Pen&, raft::Term)>;

// All that is drawn but texts: a small shape has no room for its number.
std::vector<Point> lines_of(const Draw& draw, std::uint64_t term) {
  const RoughMeasure measure;
  DisplayList list(measure);
  draw({list, dark_theme()}, {term});
  std::vector<Point> points;
  for (const Shape& shape : list.shapes()) {
    if (shape.kind != ShapeKind::kPath) continue;
    points.insert(points.end(), list.points(shape), list.points(shape) + shape.count);
  }
  return points;
}

TEST(TermMark, TermsOfOneColourLookDifferent) {
  const std::vector<Draw> shapes = {
      [](const Pen& pen, raft::Term term) { draw_term_disc(pen, 50, 50, 10, term, 1); },
      [](const Pen& pen, raft::Term term) {
        draw_lone_entry(pen, {0, 0, 24, 20}, term, picture::EntryState::kCommitted, 13);
      },
      [](const Pen& pen, raft::Term term) {
        draw_lone_entry(pen, {0, 0, 24, 20}, term, picture::EntryState::kUnsynced, 13);
      },
      [](const Pen& pen, raft::Term term) {
        picture::draw_node(picture::Brush(pen), {.term = term}, {.at = {50, 50}});
      }};
  for (const Draw& draw : shapes) {
    EXPECT_EQ(lines_of(draw, 1), lines_of(draw, 8));
    for (std::uint64_t a = 1; a <= 49; a += 8) {
      for (std::uint64_t b = a + 8; b <= 49; b += 8) {
        EXPECT_NE(lines_of(draw, a), lines_of(draw, b)) << a << " and " << b;
      }
    }
  }
}

TEST(TermMark, StaysInsideItsShape) {
  const Box box{10, 20, 90, 18};
  for (std::uint64_t term = 9; term <= 49; term += 8) {
    const Draw in_box = [&](const Pen& pen, raft::Term t) { draw_term_rect(pen, box, 3, t); };
    for (const Point point : lines_of(in_box, term)) EXPECT_TRUE(box.contains(point)) << term;
    const Draw in_circle = [](const Pen& pen, raft::Term t) {
      draw_term_disc(pen, 0, 0, 30, t, 1);
    };
    for (const Point point : lines_of(in_circle, term)) {
      EXPECT_LT(std::hypot(point.x, point.y), 30.01f) << term;
    }
  }
}

}  // namespace
}  // namespace scene
