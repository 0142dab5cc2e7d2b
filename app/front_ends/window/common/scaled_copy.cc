#include "app/front_ends/window/common/scaled_copy.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace ui::drawing {

void copy_scaled(const scene::DisplayList& from, scene::Point corner, float scale, Texts texts,
                 scene::DisplayList& to) {
  const auto moved = [&](scene::Point point) {
    return scene::Point{corner.x + scale * point.x, corner.y + scale * point.y};
  };
  for (const scene::Shape& shape : from.shapes()) {
    const scene::Point at = moved({shape.box.x, shape.box.y});
    const scene::Box box{at.x, at.y, scale * shape.box.w, scale * shape.box.h};
    scene::Paint paint = shape.paint;
    for (float* size : {&paint.width, &paint.dash_on, &paint.dash_off}) *size *= scale;
    scene::Style style = shape.style;
    style.size *= scale;
    style.strike = false;  // the line is a shape of its own
    std::vector<scene::Point> points;
    switch (shape.kind) {
      case scene::ShapeKind::kRect:
        to.rect(box, scale * shape.radius, paint);
        break;
      case scene::ShapeKind::kCircle:
        to.circle(at.x, at.y, box.w, paint);
        break;
      case scene::ShapeKind::kPath:
        std::transform(from.points(shape), from.points(shape) + shape.count,
                       std::back_inserter(points), moved);
        to.path(points, shape.closed, paint);
        break;
      case scene::ShapeKind::kText:
        if (texts == Texts::kKept) to.text(at.x, at.y, from.text_of(shape), style);
        break;
      case scene::ShapeKind::kImage:
        to.image(box, from.image_of(shape));
        break;
      case scene::ShapeKind::kClip:
        to.push_clip(box);
        break;
      case scene::ShapeKind::kUnclip:
        to.pop_clip();
        break;
    }
  }
}

}  // namespace ui::drawing
