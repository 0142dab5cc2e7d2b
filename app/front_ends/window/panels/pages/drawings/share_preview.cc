// The picture that an export would write, made smaller to fit the dialog.
#include "app/front_ends/window/actions/exporting.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"

namespace ui::drawing {
namespace {

void copy_scaled(const scene::DisplayList& from, scene::Point corner, float scale,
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
        to.text(at.x, at.y, from.text_of(shape), style);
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

}  // namespace

Piece share_preview(PanelContext& c) {
  constexpr float kRestOfDialog = 400, kLeast = 140, kMost = 440;
  const float height =
      std::clamp(std::min(c.layout.h - kRestOfDialog, c.layout.w / 2), kLeast, kMost);
  return piece::strip(height, [&c](Surface& s, const scene::Box& box) {
    const scene::DisplayList& list = c.exporting->preview(s.list().measure());
    if (list.shapes().empty()) return;
    // Each picture begins with its background.
    const scene::Box page = list.shapes().front().box;
    const float scale = std::min(box.w / page.w, box.h / page.h);
    const scene::Box frame{box.x + (box.w - scale * page.w) / 2, box.y, scale * page.w,
                           scale * page.h};
    copy_scaled(list, {frame.x, frame.y}, scale, s.list());
    s.list().rect(frame, 0, {.stroke = s.t().control});
  });
}

}  // namespace ui::drawing
