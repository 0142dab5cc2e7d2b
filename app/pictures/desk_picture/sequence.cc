#include "app/pictures/desk_picture/sequence.h"

#include <algorithm>
#include <string>

#include "app/pictures/desk_picture/sequence_parts.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

std::string sequence_tally(const SequenceCanvas& c, std::size_t important) {
  using analysis::Transit;
  const auto& all = c.model.traffic().transits();
  const auto first = std::partition_point(all.begin(), all.end(),
                                          [&](const Transit& one) { return one.sent < c.from; });
  const auto sent =
      std::partition_point(first, all.end(), [&](const Transit& one) { return one.sent <= c.to; }) -
      first;
  if (sent < 2) return "";
  return c.in.all ? words::tr("{1} messages", sent)
                  : words::tr("{1} of {2} messages", important, sent);
}

void draw_sequence_legend(const SequenceCanvas& c, std::size_t important) {
  const Pen& pen = c.pen;
  const Style style{.size = 13, .color = pen.t.ink3};
  const float y = c.g.stage.bottom() - 18;
  float x = c.g.stage.x + 24, right = c.g.stage.right() - 24 - c.in.controls_w;
  const std::string tally = sequence_tally(c, important);
  right -= pen.list.width(tally, style);
  if (right > x && !tally.empty()) pen.list.text(right, y + 4.5F, tally, style);
  const Color color = pen.t.term_line(c.in.view.led_term());
  const std::string items[] = {words::tr("request"), words::tr("answer"),
                               words::tr("a follower appends the entry")};
  for (std::size_t i = 0; i < 3; ++i) {
    const float sign = i == 2 ? 20 : 36;
    if (x + sign + pen.list.width(items[i], style) + 16 > right) return;
    if (i == 2) {
      draw_sequence_mark(pen, StopLook::kEntry, {x + 6, y}, 6, color);
    } else {
      const Paint paint = i == 0 ? pen.stroked(color, 1.6F) : pen.stroked(pen.t.ink3, 1.1F);
      draw_sequence_arrow(pen, {x, y}, {x + 28, y}, paint, i == 1);
    }
    x = pen.list.text(x + sign, y + 4.5F, items[i], style) + 22;
  }
}

}  // namespace

double SequenceDiagram::last_left(const SequenceFrame& frame) const {
  return std::max(begin(), end() - frame.span());
}

SequenceFrame SequenceDiagram::lay_out(const SequenceInput& input, const TextMeasure& measure) {
  SequenceFrame frame = frame_sequence(input.stage, input.view, model_.lines().clients().size());
  axis_.place(model_.stops(), measure, {frame.lines(), input.folds && !input.all});
  frame.scale = std::clamp(frame.span() / (end() - begin()), 1.0, kMostStretch);
  frame.left = last_left(frame);
  return frame;
}

void SequenceDiagram::show_since(sim::Instant from, SequenceFrame& frame) const {
  const auto& stops = model_.stops().all();
  const auto first =
      std::partition_point(stops.begin() + 1, stops.end() - 1,
                           [from](const SequenceStop& one) { return one.at < from; });
  const double room = static_cast<double>(std::max(first->w, first->caption_w)) / 2 + 6;
  const double left = place_on_axis(model_.stops(), first[-1].key + 1, from);
  frame.left = std::max(begin(), std::min(left, first->x - room));
  frame.scale =
      std::min(2 * kMostStretch, static_cast<double>(frame.plot.w) / (end() - frame.left));
}

void SequenceDiagram::draw(const SequenceInput& input, const SequenceFrame& frame, const Pen& pen,
                           std::vector<HitRegion>& hits) {
  if (frame.nodes.empty() || frame.stage.w < 120 || frame.stage.h < 80) return;
  const bool shows_forgotten = first_planned_ < model_.stops().all()[1].key;
  if (shows_forgotten || frame != plan_.frame || planned_version_ != axis_.version()) {
    plan_ = plan_sequence(model_, frame, pen.list.measure());
    planned_version_ = axis_.version();
    first_planned_ = plan_.signs.empty() ? kKeyOfNow : plan_.signs.front().stop->key;
  }
  const sim::Instant from = instant_at_place(model_.stops(), frame.left);
  const sim::Instant to = instant_at_place(model_.stops(), frame.left + frame.span());
  const SequenceCanvas canvas{input, model_, axis_, plan_, frame, pen, hits, from, to};
  pen.list.push_clip(frame.stage);
  const std::size_t first_shape = pen.list.shapes().size();
  draw_sequence_rows(canvas);
  draw_sequence_folds(canvas, first_shape);
  draw_sequence_ticks(canvas);
  pen.list.push_clip({frame.plot.x, frame.stage.y, frame.plot.w + 8, frame.stage.h});
  const std::size_t important = draw_sequence_arrows(canvas);
  draw_sequence_signs(canvas);
  pen.list.pop_clip();
  draw_sequence_legend(canvas, important);
  pen.list.pop_clip();
}

}  // namespace scene
