// Draws what lies behind the arrows of the sequence diagram: folds, lifelines and ticks.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <string>

#include "app/pictures/desk_picture/sequence_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

Color color_of_fold(const Theme& t) { return t.ink.faded(0.045F).over(t.canvas); }

void draw_fold_words(const SequenceCanvas& c, const Box& band,
                     const std::vector<words::Phrase>& words) {
  std::vector<std::string> lines{words[0].text()};
  const std::string what = words[1].text();
  const std::size_t blank = what.find(' ');
  if (!what.empty()) lines.push_back(what.substr(0, blank));
  if (blank != std::string::npos) lines.push_back(what.substr(blank + 1));
  // The words stand between the last two lifelines. If those are close, the words cover them.
  const SequenceFrame& g = c.g;
  const float step = 16, high = step * static_cast<float>(lines.size());
  const float middle = g.first_node + g.node_gap * (static_cast<float>(g.nodes.size()) - 1.5F);
  float y = std::min(middle - high / 2, band.bottom() - high) + step / 2;
  Style style{.size = 13 * std::max(0.8F, g.size()), .anchor = Anchor::kMiddle};
  const auto fits = [&](const std::string& line) { return c.pen.list.width(line, style) < band.w; };
  if (!fits(lines[0]) || y < band.y) return;
  if (!std::all_of(lines.begin(), lines.end(), fits)) lines.resize(1);
  if (high + 6 > g.node_gap)
    c.pen.list.rect({band.x, y - step / 2, band.w, high}, 0, {.fill = color_of_fold(c.pen.t)});
  for (std::size_t i = 0; i < lines.size(); ++i, y += step) {
    style.color = i == 0 ? c.pen.t.ink : c.pen.t.ink3;
    style.weight = i == 0 ? 600 : 400;
    c.pen.list.text(band.x + band.w / 2, y + 4.5F, lines[i], style);
  }
}

void draw_node_span(const Pen& pen, const LineState& state, float a, float b, float y) {
  const Color color = pen.t.term_line(state.term);
  Paint paint = pen.stroked(color.faded(0.5F), 2);
  if (state.state == sim::NodeState::kDown) {
    paint = pen.dashed(pen.t.control, 1.4F, 1.5F, 6);
  } else if (state.state == sim::NodeState::kHalted) {
    paint = pen.dashed(pen.t.danger, 2, 2, 5);
  } else if (state.state == sim::NodeState::kPaused) {
    paint = pen.dashed(color.faded(0.6F), 6, 1.5F, 7);
  } else if (state.role == raft::Role::kLeader) {
    paint.stroke = color;
    pen.list.line({a, y - 3}, {b, y - 3}, paint);
    y += 3;
  } else if (state.role != raft::Role::kFollower) {
    paint = pen.dashed(color, 3, state.role == raft::Role::kCandidate ? 7 : 3, 5);
  }
  pen.list.line({a, y}, {b, y}, paint);
}

// Returns the row's state at the left edge.
LineState draw_lifeline(const SequenceCanvas& c, sim::Endpoint row, float y) {
  const Lifeline& line = c.model.lines().of(row);
  const float left = c.g.plot.x, right = std::min(c.x_of_now(), c.g.plot.right());
  const auto x_of = [&](const LineState& state) { return c.x_of(state.key, state.from); };
  auto state = std::partition_point(line.begin(), line.end(),
                                    [&](const LineState& one) { return x_of(one) <= left + 0.5F; });
  const LineState at_edge = state == line.begin() ? LineState{} : *--state;
  for (; state != line.end(); ++state) {
    const float a = std::max(left, x_of(*state));
    if (a >= right) break;
    const float b = std::next(state) == line.end() ? right : std::min(right, x_of(state[1]));
    if (row.client == 0) draw_node_span(c.pen, *state, a, b, y);
    if (state->waits) c.pen.list.line({a, y}, {b, y}, c.pen.stroked(c.pen.t.ink3, 2));
  }
  return at_edge;
}

std::string lifeline_note(const LineState& state, const sim::NodeView& node) {
  // "down" beside the name of a node that runs again would read as the present.
  if (state.state != sim::NodeState::kUp && state.state != node.state) return "";
  if (state.state == sim::NodeState::kDown) return words::tr("down");
  if (state.state == sim::NodeState::kPaused) return words::tr("paused");
  if (state.state == sim::NodeState::kHalted) return words::tr("halted");
  return node.unknown.term || state.term.value == 0 ? "" : words::tr("term {1}", state.term.value);
}

void draw_client_rows(const SequenceCanvas& c) {
  const Pen& pen = c.pen;
  const std::vector<std::uint64_t>& clients = c.plan.clients;
  for (std::size_t row = 0; row < c.g.client_rows; ++row) {
    const float y = c.g.y_of_client_row(row);
    pen.list.line({c.g.plot.x, y}, {std::min(c.x_of_now(), c.g.plot.right()), y},
                  pen.stroked(pen.t.divider, 1));
    const bool is_shared = row + 1 == c.g.client_rows && clients.size() > c.g.client_rows;
    if (!is_shared) draw_lifeline(c, {{}, clients[row]}, y);
    const std::string name = "c" + std::to_string(clients[row]) + (is_shared ? "…" : "");
    const Style style{.size = 13, .color = pen.t.canvas, .weight = 600, .anchor = Anchor::kMiddle};
    const float w = std::clamp(pen.list.width(name, style) + 8, 26.0F, 64.0F);
    const float x = c.g.stage.x + std::min(24.0F, 72 - w);
    pen.list.rect({x, y - 12, w, 24}, 4, {.fill = pen.t.ink});
    pen.list.text_within(x + w / 2, y + 4.5F, name, w, style);
  }
}

}  // namespace

void draw_sequence_folds(const SequenceCanvas& c, std::size_t first_shape) {
  const auto& stops = c.model.stops().all();
  const Box& plot = c.g.plot;
  for (std::size_t i = std::max<std::size_t>(1, stop_from_place(c.model.stops(), c.g.left));
       i < stops.size() && c.g.x_of(stops[i - 1].x) < plot.right(); ++i) {
    if (!c.axis.folds(stops[i - 1], stops[i])) continue;
    const double start = stops[i - 1].edge + 8;
    const float a = std::max(plot.x, c.g.x_of(start));
    const float b =
        std::min(plot.right(), c.g.x_of(start + static_cast<double>(kSequenceFoldWidth)));
    if (b <= a) continue;
    const Box band{a, plot.y, b - a, plot.h};
    c.pen.list.rect(band, 6, {.fill = color_of_fold(c.pen.t)});
    c.pen.list.send_back(c.pen.list.shapes().size() - 1, first_shape);
    if (band.w > 30) draw_fold_words(c, band, c.model.fold_words(stops[i - 1].at, stops[i].at));
  }
}

void draw_sequence_rows(const SequenceCanvas& c) {
  const Pen& pen = c.pen;
  draw_client_rows(c);
  const float x = c.g.stage.x + 24, half = std::min(22.0F, c.g.node_gap / 2);
  float y = c.g.first_node;
  for (const sim::NodeView& node : c.in.view.nodes) {
    const PartScope part(pen.list, PartKind::kNode, {node.id.value}, words::node_label(node.id));
    if (c.in.selected.is_at(node.id))
      pen.list.rect({x - 8, y - half, 58, 2 * half}, 6, {.fill = pen.t.select});
    pen.list.push_alpha(c.in.lit != nullptr ? 0.5F : 1);
    const LineState state = draw_lifeline(c, {node.id, 0}, y);
    pen.list.pop_alpha();
    const std::string note = c.g.node_gap >= 38 ? lifeline_note(state, node) : "";
    pen.list.text(x, y + (note.empty() ? 5.0F : -2.0F), words::node_label(node.id),
                  {.size = half < 10 ? 13.0F : 16.0F, .color = pen.t.ink, .weight = 600});
    const Style style{.size = 13, .color = pen.t.ink3};
    const float excess = std::clamp(pen.list.width(note, style) - 48, 0.0F, 22.0F);
    if (!note.empty()) pen.list.text_within(x - excess, y + 15, note, 72, style);
    c.hits.push_back({Target::of_node(node.id), false, {x + 14, y}, {x + 14, y}, half});
    y += c.g.node_gap;
  }
}

void draw_sequence_ticks(const SequenceCanvas& c) {
  const Pen& pen = c.pen;
  const Box& plot = c.g.plot;
  const float y = plot.bottom() + 18, now = c.x_of_now();
  float taken =
      pen.list.text(c.g.stage.x + 24, y, words::tr("tick"), {.size = 13, .color = pen.t.ink3}) - 16;
  if (c.shows(now)) {
    pen.list.line({now, plot.y}, {now, plot.bottom() + 4}, pen.stroked(pen.t.accent, 2));
    pen.list.text(now, y, words::tr("now"),
                  {.size = 13, .color = pen.t.ink, .weight = 600, .anchor = Anchor::kMiddle});
  }
  const Style style{
      .size = 13, .color = pen.t.ink3, .face = Face::kMono, .anchor = Anchor::kMiddle};
  std::uint64_t last = UINT64_MAX;
  const auto tick = [&](float x, sim::Instant at) {
    const std::uint64_t tenths = (at.millis + 50) / 100;
    if (x < taken + 36 || !c.shows(x) || tenths == last) return;
    const std::string text = std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
    const float half = pen.list.width(text, style) / 2;
    if (x - half < taken + 24 || x + half > std::min(now, plot.right()) - 24) return;
    pen.list.line({x, plot.bottom()}, {x, plot.bottom() + 5}, pen.stroked(pen.t.control, 1));
    taken = pen.list.text(x, y, text, style);
    last = tenths;
  };
  const auto& stops = c.model.stops().all();
  for (std::size_t i = std::max<std::size_t>(1, stop_from_place(c.model.stops(), c.g.left));
       i < stops.size() && c.g.x_of(stops[i - 1].x) < plot.right(); ++i) {
    const SequenceStop &before = stops[i - 1], &stop = stops[i];
    if (c.in.all || !c.in.folds) {
      const auto every = 1000 * static_cast<std::uint64_t>(std::ceil(2 / c.g.scale));
      for (sim::Instant at{(std::max(before.at, c.from).millis / every + 1) * every};
           at + sim::ticks(1) < stop.at && at <= c.to; at.millis += every)
        tick(c.x_of(before.key + 1, at), at);
    }
    const float x = c.g.x_of(stop.x);
    if (stop.is_box() || stop.row.node == raft::kNoNode || x > taken + 240) tick(x, stop.at);
  }
}

}  // namespace scene
