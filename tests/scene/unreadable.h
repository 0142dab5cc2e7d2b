// Finds the texts of a display list that a reader could not read. It looks only at the shapes, so
// it knows nothing of how a picture keeps its texts apart.
#pragma once

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/pictures/scene/display_list.h"

namespace scene {

class Unreadable {
 public:
  Unreadable(const DisplayList& list, const Box& frame) : list_(list), shapes_(list.shapes()) {
    std::vector<Box> clips{frame};
    for (std::size_t i = 0; i < shapes_.size(); ++i) {
      if (shapes_[i].kind == ShapeKind::kClip) clips.push_back(shapes_[i].box);
      if (shapes_[i].kind == ShapeKind::kUnclip) clips.pop_back();
      clip_of_.push_back(clips.back());
    }
    for (std::size_t i = 0; i < shapes_.size(); ++i) {
      if (is_text(shapes_[i])) read(i, frame);
    }
  }

  // A line for each text that is clipped, overlaps another text or a sign, or is crossed by a line.
  const std::string& found() const { return found_; }

  // The box of the capital letters.
  static Box box_of_text(const Shape& text) {
    return {text.box.x + 0.7F, text.box.y - 0.7F * text.style.size, text.box.w - 1.4F,
            0.7F * text.style.size};
  }

 private:
  bool is_text(const Shape& shape) const {
    return shape.kind == ShapeKind::kText && shape.style.color.visible() &&
           list_.text_of(shape).find_first_not_of(' ') != std::string_view::npos;
  }

  static std::vector<Point> corners(const Box& b) {
    return {{b.x, b.y}, {b.right(), b.y}, {b.right(), b.bottom()}, {b.x, b.bottom()}};
  }

  static bool lies_in(const Box& inner, const Box& outer) {
    return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() &&
           inner.bottom() <= outer.bottom();
  }

  // A closed shape's outline ends where it begins.
  std::vector<Point> outline_of(const Shape& shape) const {
    std::vector<Point> points;
    if (shape.kind == ShapeKind::kRect) points = corners(shape.box);
    if (shape.kind == ShapeKind::kCircle)
      points = polygon(shape.box.x, shape.box.y, shape.box.w, 24);
    if (shape.kind == ShapeKind::kPath)
      points.assign(list_.points(shape), list_.points(shape) + shape.count);
    if (!points.empty() && (shape.kind != ShapeKind::kPath || shape.closed))
      points.push_back(points.front());
    return points;
  }

  static bool crosses(const std::vector<Point>& line, const Box& box) {
    for (std::size_t i = 1; i < line.size(); ++i) {
      const Point a = line[i - 1], b = line[i];
      if (std::max(a.x, b.x) <= box.x || std::min(a.x, b.x) >= box.right() ||
          std::max(a.y, b.y) <= box.y || std::min(a.y, b.y) >= box.bottom())
        continue;
      int left = 0;
      for (const Point p : corners(box))
        left += (b.x - a.x) * (p.y - a.y) > (b.y - a.y) * (p.x - a.x);
      if (left % 4 != 0) return true;
    }
    return false;
  }

  static bool encloses(const std::vector<Point>& outline, Point p) {
    bool inside = false;
    for (std::size_t i = 1; i < outline.size(); ++i) {
      const Point a = outline[i - 1], b = outline[i];
      if ((a.y > p.y) != (b.y > p.y) && p.x < a.x + (b.x - a.x) * (p.y - a.y) / (b.y - a.y))
        inside = !inside;
    }
    return inside;
  }

  // The floor of a ring and the plate of a side are backgrounds, whose edges may pass under a text.
  static bool is_ground(const Shape& shape) {
    return shape.kind == ShapeKind::kPath && shape.count >= 36 && !shape.paint.stroke.visible();
  }

  void report(std::size_t text, const std::string& flaw) {
    const Shape& shape = shapes_[text];
    found_ += "“" + std::string(list_.text_of(shape)) + "” at " +
              std::to_string(std::lround(shape.box.x)) + "," +
              std::to_string(std::lround(shape.box.y)) + " " + flaw + "\n";
  }

  void read(std::size_t text, const Box& frame) {
    const Box box = box_of_text(shapes_[text]);
    const Point middle{box.x + box.w / 2, box.y + box.h / 2};
    if (!lies_in(box, frame) || !lies_in(box, clip_of_[text])) return report(text, "is clipped");
    // What lies below the text's plate is hidden. The plate may have hatching.
    std::size_t first = 0;
    std::vector<Point> plate;
    for (std::size_t i = text; i-- > 0 && plate.empty();) {
      if (shapes_[i].paint.fill.a < 128 && shapes_[i].paint.fill.a != shapes_[text].style.color.a)
        continue;
      std::vector<Point> outline = outline_of(shapes_[i]);
      if (!shapes_[i].paint.fill.visible() || !encloses(outline, middle) || crosses(outline, box))
        continue;
      plate = std::move(outline);
      first = i + 1;
    }
    const bool on_sign = !plate.empty() && shapes_[first - 1].box.h < 6 * box.h + 30 &&
                         shapes_[first - 1].kind != ShapeKind::kPath;
    for (std::size_t i = 0; i < shapes_.size(); ++i) {
      const Shape& other = shapes_[i];
      if (i != text && is_text(other) && overlaps_any(box, {box_of_text(other)}))
        return report(text, "overlaps “" + std::string(list_.text_of(other)) + "”");
      if (i < first || is_ground(other) || !overlaps_any(box, {clip_of_[i]})) continue;
      const bool hatches =
          on_sign && i < text && other.kind == ShapeKind::kPath && other.count == 2;
      const std::vector<Point> outline = outline_of(other);
      if (hatches &&
          encloses(plate, {(outline[0].x + outline[1].x) / 2, (outline[0].y + outline[1].y) / 2}))
        continue;
      const bool filled = other.paint.fill.visible();
      if ((filled || other.paint.stroke.visible()) && crosses(outline, box))
        return report(text, filled ? "overlaps a sign" : "is crossed by a line");
      if (i > text && other.paint.fill.a > 127 && encloses(outline, middle))
        return report(text, "is covered");
    }
  }

  const DisplayList& list_;
  const std::vector<Shape>& shapes_;
  std::vector<Box> clip_of_;
  std::string found_;
};

inline std::string unreadable(const DisplayList& list, const Box& frame) {
  return Unreadable(list, frame).found();
}

}  // namespace scene
