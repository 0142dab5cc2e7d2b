#include "app/export/pptx/figures.h"

#include <cmath>
#include <utility>

#include "app/export/pptx/clipping.h"
#include "app/export/pptx/fonts.h"
#include "app/pictures/signs/brush.h"

namespace exporter::pptx {
namespace {

using picture::centre_of;
using scene::PartKind;
using scene::ShapeKind;

// How far a baseline lies below the top of its line, as a part of the font's size.
constexpr float kBaselineDepth = 0.97F;

// Groups are never nested, because a click in PowerPoint cannot select an inner group. So the
// outermost part is the owner, and each cell of a log stands alone.
Figure figure_in_part(const scene::Parts& parts, std::uint16_t number) {
  Figure figure;
  while (number != 0) {
    const scene::Part& part = parts.all[number - 1U];
    if (part.kind == PartKind::kProse || part.kind == PartKind::kTable) {
      figure.words = &part;
    } else if (part.kind == PartKind::kHeadline || part.kind == PartKind::kSentence) {
      figure.role = &part;
    } else if (part.kind != PartKind::kLog) {
      figure.owner = &part;
    }
    number = part.parent;
  }
  return figure;
}

void take_words(Figure& figure) {
  if (figure.words->kind == PartKind::kProse) {
    figure.kind = FigureKind::kProse;
    figure.box = figure.words->prose.box;
    return;
  }
  const scene::ProseTable& table = figure.words->table;
  figure.kind = FigureKind::kTable;
  figure.owner = nullptr;  // PowerPoint cannot group a table
  figure.box = {table.corner.x, table.corner.y, 0, 0};
  for (const float width : table.widths) figure.box.w += width;
  for (const scene::ProseRow& row : table.rows) figure.box.h += row.height;
}

// Returns false if the shape shows nothing.
bool take_shape(Figure& figure, const scene::DisplayList& list, const scene::Shape& shape) {
  const scene::Box& box = shape.box;
  figure.box = box;
  figure.paint = shape.paint;
  figure.radius = shape.radius;
  if (shape.kind == ShapeKind::kText) {
    figure.kind = FigureKind::kLabel;
    figure.box = {box.x, box.y - kBaselineDepth * box.h, box.w, kSingleSpacing * box.h};
    figure.label = {figure.box,
                    {{tight_label(list.text_of(shape), shape.style.face), shape.style}},
                    list.parts()->anchors.at(shape.first)};
    return shape.count > 0 && shape.style.color.visible();
  }
  if (shape.kind == ShapeKind::kPath) {
    if (shape.count < 2) return false;
    figure.kind =
        shape.closed || shape.paint.fill.visible() ? FigureKind::kPolygon : FigureKind::kLine;
    figure.points.assign(list.points(shape), list.points(shape) + shape.count);
    figure.box = bounds_of(figure.points);
  } else if (box.w <= 0 || box.h <= 0) {
    return false;
  } else if (shape.kind == ShapeKind::kCircle) {
    figure.kind = FigureKind::kEllipse;
    figure.box = picture::box_around({box.x, box.y}, 2 * box.w, 2 * box.w);
  } else if (shape.kind == ShapeKind::kImage) {
    figure.kind = FigureKind::kImage;
    figure.image = list.image_of(shape);
    figure.uncropped = box;
    return true;
  }
  return shape.paint.fill.visible() || shape.paint.stroke.visible();
}

std::vector<Figure> visible_figures(const scene::DisplayList& list, const scene::Box& slide) {
  const scene::Parts& parts = *list.parts();
  const std::vector<scene::Shape>& shapes = list.shapes();
  std::vector<Figure> figures;
  std::vector<scene::Box> clips{slide};
  for (std::size_t i = 0; i < shapes.size(); ++i) {
    const scene::Shape& shape = shapes[i];
    Figure figure = figure_in_part(parts, shape.part);
    if (shape.kind == ShapeKind::kClip) {
      clips.push_back(shared_box(clips.back(), shape.box));
    } else if (shape.kind == ShapeKind::kUnclip) {
      if (clips.size() > 1) clips.pop_back();
    } else if (figure.words != nullptr) {
      if (!figures.empty() && figures.back().words == figure.words) continue;
      take_words(figure);
      figures.push_back(std::move(figure));
    } else if (take_shape(figure, list, shape)) {
      // The list fills a crown in convex pieces, and then draws its outline. That is one shape
      // here.
      if (shape.part != 0 && parts.all[shape.part - 1U].kind == PartKind::kCrown) {
        if (shape.paint.fill.visible()) continue;
        figure.paint.fill = shapes[i - 1].paint.fill;
      }
      add_clipped(figures, std::move(figure), clips.back());
    }
    // The next shape is the line through this text, which a deck draws by itself.
    if (shape.kind == ShapeKind::kText && shape.style.strike) ++i;
  }
  return figures;
}

// Joins the pieces of a line that changes its style, such as "leader" and "of term 2".
bool join_labels(Figure& left, const Figure& right) {
  if (left.kind != FigureKind::kLabel || right.kind != FigureKind::kLabel ||
      left.owner != right.owner || left.box.y != right.box.y || left.box.h != right.box.h ||
      right.label.anchor != scene::Anchor::kStart)
    return false;
  scene::ProseRun& last = left.label.runs.back();
  const scene::ProseRun& next = right.label.runs.front();
  const float gap = right.box.x - left.box.right(), blank = DeckMeasure().width_in(" ", last.style);
  const bool touches =
      std::abs(gap) < 0.01F || (last.text.ends_with(' ') && gap > 0 && gap < blank);
  if (last.style == next.style || (!touches && (gap < blank || gap > 1.6F * blank))) return false;
  // Impress would add a gap between Chinese and other letters.
  if (has_chinese(last.text) != has_chinese(next.text)) return false;
  if (!touches) last.text += ' ';
  left.label.runs.push_back(next);
  left.box.w = left.label.box.w = right.box.right() - left.box.x;
  return true;
}

// Makes a label the text of the shape right below it, if it stands in that shape's middle.
bool put_into_shape(std::vector<Figure>& below, const Figure& text) {
  if (text.kind != FigureKind::kLabel) return false;
  const scene::Point middle = centre_of(text.box);
  const scene::Box letters = picture::box_around(middle, text.box.w, 0.6F * text.box.h);
  const bool centred = text.label.anchor == scene::Anchor::kMiddle;
  for (auto shape = below.rbegin(); shape != below.rend() && shape->owner == text.owner; ++shape) {
    const scene::Box shared = shared_box(shape->box, letters);
    if (shared.w < 0 || shared.h < 0) continue;
    const bool surrounds = picture::is_inside(letters, shape->box);
    // A candidate's ring and a timer lie between a circle and its name.
    const bool in_node = text.owner != nullptr && text.owner->kind == PartKind::kNode;
    if ((surrounds || in_node) && shape->paint.stroke.visible() && !shape->paint.fill.visible())
      continue;
    const scene::Point own = centre_of(shape->box);
    if ((shape->kind != FigureKind::kRectangle && shape->kind != FigureKind::kEllipse) ||
        !surrounds || !shape->label.runs.empty() ||
        std::abs(own.x - middle.x) > (centred ? 0.6F : 0.05F) * text.box.h ||
        std::abs(own.y - middle.y) > 0.15F * text.box.h)
      return false;
    shape->label = text.label;
    shape->label.anchor = scene::Anchor::kMiddle;
    return true;
  }
  return false;
}

}  // namespace

std::vector<Figure> figures_of(const scene::DisplayList& list, const scene::Box& slide) {
  std::vector<Figure> joined, figures;
  for (Figure& figure : visible_figures(list, slide)) {
    // A bar of progress would be wrong as soon as the teacher adds or moves a slide.
    if (figure.owner != nullptr && figure.owner->kind == PartKind::kProgress) continue;
    if (joined.empty() || !join_labels(joined.back(), figure)) joined.push_back(std::move(figure));
  }
  for (Figure& figure : joined) {
    if (!put_into_shape(figures, figure)) figures.push_back(std::move(figure));
  }
  return figures;
}

}  // namespace exporter::pptx
