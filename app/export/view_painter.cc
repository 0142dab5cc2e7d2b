#include "app/export/view_painter.h"

#include <algorithm>

#include "app/pictures/desk_picture/sequence.h"
#include "app/presenting/pictures.h"
#include "app/simulation/decisions/weight.h"

namespace exporter {
namespace {

// The rows have a largest height, and the legend should stay near them.
scene::Box rows_in(const scene::Box& box, std::size_t nodes, float more) {
  const float high = std::min(box.h, more + 48 * static_cast<float>(nodes));
  return {box.x, box.y + (box.h - high) / 2, box.w, high};
}

}  // namespace

void ViewPainter::draw(const scene::Pen& pen, session::Session& session, const ViewLook& look) {
  stage_.show(session, look.covers, look.pointed);
  const sim::ClusterView& view = stage_.view();
  lesson::Covers forecasts;
  forecasts.add({lesson::Coverable::kForecast, {}});
  // The sequence cannot hide a value.
  const bool hides = look.covers.any() && look.covers != forecasts;
  if (look.view == View::kRingAndLogs || (look.view == View::kSequence && hides))
    return draw_ring_and_logs(pen, look);
  if (look.view == View::kSequence) return draw_sequence(pen, session, look);
  if (look.view == View::kRing) {
    presenting::draw_ring(pen, stage_, {.box = look.box, .bare = look.plain});
    return;
  }
  if (!look.plain) pen.list.rect(look.box, 0, {.fill = pen.t.panel});
  presenting::draw_logs(pen, view, stage_.marks(),
                        {.box = rows_in(look.box, view.nodes.size(), 70), .legend = true});
}

void ViewPainter::draw_ring_and_logs(const scene::Pen& pen, const ViewLook& look) const {
  const sim::ClusterView& view = stage_.view();
  scene::Box ring = look.box, logs = look.box;
  if (look.box.w > 1.3F * look.box.h) {
    ring.w = 0.48F * look.box.w;
    logs = {ring.right(), logs.y, logs.w - ring.w, logs.h};
  } else {
    ring.h = 0.55F * look.box.h;
    logs = {logs.x, ring.bottom(), logs.w, logs.h - ring.h};
  }
  presenting::draw_ring(pen, stage_, {.box = ring, .bare = true});
  if (!look.plain) pen.list.rect(logs, 0, {.fill = pen.t.panel});
  presenting::draw_logs(pen, view, stage_.marks(),
                        {.box = rows_in(logs, view.nodes.size(), 120),
                         .upright = true,
                         .legend = true,
                         .notes = false});
}

void ViewPainter::draw_sequence(const scene::Pen& pen, session::Session& session,
                                const ViewLook& look) {
  scene::SequenceDiagram& diagram = sequence_.read(session, {});
  scene::SequenceInput input{session.view(), session.facts(), look.box.inset(6), look.all_messages};
  input.is_notable = decisions::is_notable;
  scene::SequenceFrame frame = diagram.lay_out(input, pen.list.measure());
  if (look.from) diagram.show_since(*look.from, frame);
  std::vector<scene::HitRegion> hits;
  diagram.draw(input, frame, pen, hits);
}

}  // namespace exporter
