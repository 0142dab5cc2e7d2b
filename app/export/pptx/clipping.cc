#include "app/export/pptx/clipping.h"

#include <algorithm>
#include <utility>

#include "app/export/pptx/fonts.h"
#include "app/pictures/signs/brush.h"
#include "app/support/characters/unicode.h"

namespace exporter::pptx {
namespace {

using Polyline = std::vector<scene::Point>;

// Returns how far the point lies inside one of the four edges.
float depth_inside(const scene::Box& clip, int edge, scene::Point point) {
  const float depths[] = {point.x - clip.x, clip.right() - point.x, point.y - clip.y,
                          clip.bottom() - point.y};
  return depths[edge];
}

// One step of Sutherland and Hodgman's method. An open line ends where it leaves.
void cut_at_edge(std::vector<Polyline>& pieces, const Polyline& line, bool closed,
                 const scene::Box& clip, int edge) {
  Polyline piece;
  scene::Point from = closed ? line.back() : line.front();
  for (const scene::Point to : line) {
    const float before = depth_inside(clip, edge, from), after = depth_inside(clip, edge, to);
    if ((before < 0) != (after < 0)) {
      piece.push_back(picture::between(from, to, before / (before - after)));
      if (after < 0 && !closed) pieces.push_back(std::exchange(piece, {}));
    }
    if (after >= 0) piece.push_back(to);
    from = to;
  }
  if (piece.size() > 1) pieces.push_back(std::move(piece));
}

void add_clipped_path(std::vector<Figure>& figures, Figure figure, const scene::Box& clip) {
  if (figure.kind == FigureKind::kPolygon && !figure.paint.fill.visible()) {
    figure.kind = FigureKind::kLine;
    figure.points.push_back(figure.points.front());
  }
  std::vector<Polyline> pieces{figure.points};
  for (int edge = 0; edge < 4; ++edge) {
    for (const Polyline& line : std::exchange(pieces, {}))
      cut_at_edge(pieces, line, figure.kind == FigureKind::kPolygon, clip, edge);
  }
  for (Polyline& piece : pieces) {
    figure.box = bounds_of(piece);
    figure.points = std::move(piece);
    figures.push_back(figure);
  }
}

// Keeps the characters whose middle is inside. Returns false if there are none.
bool clip_label(Label& label, const scene::Box& clip) {
  scene::ProseRun& run = label.runs.front();
  const std::string whole = std::exchange(run.text, {});
  float x = label.box.x;
  for (std::string_view rest = whole, one; !rest.empty(); rest.remove_prefix(one.size())) {
    one = characters::bytes_at(rest, 0);
    const float width = DeckMeasure().width_in(one, run.style);
    if (clip.contains({x + width / 2, picture::centre_of(label.box).y})) {
      if (run.text.empty()) label.box.x = x;
      run.text += one;
      label.box.w = x + width - label.box.x;
    }
    x += width;
  }
  return !run.text.empty();
}

}  // namespace

scene::Box bounds_of(const std::vector<scene::Point>& points) {
  scene::Box box{points.front().x, points.front().y, 0, 0};
  for (const scene::Point point : points) box = box_of_both(box, {point.x, point.y, 0, 0});
  return box;
}

scene::Box box_of_both(const scene::Box& one, const scene::Box& other) {
  const float x = std::min(one.x, other.x), y = std::min(one.y, other.y);
  return {x, y, std::max(one.right(), other.right()) - x,
          std::max(one.bottom(), other.bottom()) - y};
}

scene::Box shared_box(const scene::Box& one, const scene::Box& other) {
  const float x = std::max(one.x, other.x), y = std::max(one.y, other.y);
  return {x, y, std::min(one.right(), other.right()) - x,
          std::min(one.bottom(), other.bottom()) - y};
}

void add_clipped(std::vector<Figure>& figures, Figure figure, const scene::Box& clip) {
  if (picture::is_inside(figure.box, clip)) return figures.push_back(std::move(figure));
  const scene::Box seen = shared_box(figure.box, clip);
  if (!(seen.w >= 0 && seen.h >= 0)) return;  // also if it is not a number
  if (figure.kind == FigureKind::kEllipse) {
    const scene::Point centre = picture::centre_of(figure.box);
    figure.kind = FigureKind::kPolygon;
    figure.points = scene::polygon(centre.x, centre.y, figure.box.w / 2, 72);
  }
  if (!figure.points.empty()) return add_clipped_path(figures, std::move(figure), clip);
  if (figure.kind == FigureKind::kLabel && !clip_label(figure.label, clip)) return;
  figure.box = figure.kind == FigureKind::kLabel ? figure.label.box : seen;
  if (seen.w > 0 && seen.h > 0) figures.push_back(std::move(figure));
}

}  // namespace exporter::pptx
