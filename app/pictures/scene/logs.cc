#include "app/pictures/scene/logs.h"

#include <algorithm>
#include <array>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/analysis/nodes.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

// The leader whose match and next marks are shown: the selected node if it leads, or else the
// leader with the highest term.
const sim::NodeView* marking_leader(const sim::ClusterView& view, raft::NodeId selected) {
  const sim::NodeView* chosen = view.node(selected);
  if (chosen != nullptr && chosen->role == sim::RoleName::kLeader) return chosen;
  const sim::NodeView* leader = view.node(view.leader);
  return leader != nullptr && leader->role == sim::RoleName::kLeader ? leader : nullptr;
}

struct TermSpan {
  float from = 0, to = 0;  // positions along the bar, from 0 to 1
  raft::Term term;
};

// Finds where the term changes in a log of `last` entries, by sampling it at up to `places` points.
// Terms never decrease along a log, so it does not look between two points with the same term.
std::vector<TermSpan> term_spans(const sim::NodeView& node, std::uint64_t last, int places) {
  constexpr int kApart = 32;  // the largest distance between two samples
  const int end = std::max(1, places);
  const auto at = [&](int place) {
    const std::uint64_t index =
        1 + (last - 1) * static_cast<std::uint64_t>(place) / static_cast<std::uint64_t>(end);
    return term_at(node, index);
  };
  std::vector<TermSpan> spans = {{0, 1, at(0)}};
  const auto look_between = [&](const auto& self, int low, int high, raft::Term below,
                                raft::Term above) -> void {
    if (below == above) return;
    if (high - low > 1) {
      const int mid = low + (high - low) / 2;
      const raft::Term between = at(mid);
      self(self, low, mid, below, between);
      self(self, mid, high, between, above);
      return;
    }
    spans.back().to = static_cast<float>(high) / static_cast<float>(end);
    spans.push_back({spans.back().to, 1, above});
  };
  for (int low = 0; low + 1 < end;) {
    const int high = std::min(low + kApart, end - 1);
    look_between(look_between, low, high, spans.back().term, at(high));
    low = high;
  }
  return spans;
}

void draw_bar(const Pen& pen, const sim::ClusterView& view, const LogsLayout& g,
              std::uint64_t first) {
  const std::uint64_t last = last_index(view);
  if (last <= g.columns) return;
  const sim::NodeView* longest = longest_log(view);
  if (longest == nullptr) return;
  pen.list.rect(g.bar, 2, {.fill = pen.t.sunken});
  for (const TermSpan& span : term_spans(*longest, last, static_cast<int>(g.bar.w / 2))) {
    if (span.term.value == 0) continue;
    const Box box{g.bar.x + g.bar.w * span.from, g.bar.y, g.bar.w * (span.to - span.from), g.bar.h};
    pen.list.rect(box, 1, {.fill = pen.t.term(span.term).faded(0.7f)});
    hatch_term(pen, box, span.term, TermGround::kFilled);
  }
  const float x = g.bar.x + g.bar.w * static_cast<float>(first - 1) / static_cast<float>(last);
  const float w =
      std::max(8.0f, g.bar.w * static_cast<float>(g.columns) / static_cast<float>(last));
  pen.list.rect({std::min(x, g.bar.right() - w), g.bar.y - 2, w, g.bar.h + 4}, 2,
                pen.stroked(pen.t.accent, 1.6f));
}

}  // namespace

std::uint64_t last_index(const sim::ClusterView& view) {
  std::uint64_t last = 0;
  for (const sim::NodeView& node : view.nodes) last = std::max(last, node.last.value);
  return last;
}

const sim::NodeView* longest_log(const sim::ClusterView& view) {
  const sim::NodeView* longest = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log != nullptr && (longest == nullptr || node.last > longest->last)) longest = &node;
  }
  return longest;
}

raft::Term term_at(const sim::NodeView& node, std::uint64_t index) {
  if (index < node.first.value) return node.snapshot_term;
  const raft::EntryPtr entry = node.log->entry({index});
  return entry == nullptr ? raft::Term{} : entry->term;
}

void draw_row_name(const Pen& pen, Point at, const sim::NodeView& node, bool small, float height,
                   bool in_vain) {
  const auto [x, y] = at;
  const bool down = node.state == sim::NodeState::kDown;
  if (down) {
    pen.list.circle(x + 9, y, 8, pen.dashed(pen.t.control, 1.8f, 3, 2.4f));
    for (const float d : {-4.0f, 4.0f})
      pen.list.line({x + 5, y - d}, {x + 13, y + d}, pen.stroked(pen.t.control, 1.6f));
  } else {
    const float r = std::min(small ? 8.5f : 9.0f, height / 2 + 1);
    draw_term_badge(pen, x + 9, y, r, node.term, node.unknown.term);
  }
  pen.list.text(
      x + 28, y + 5.5f, words::short_name(node.id),
      {.size = std::min(small ? 15.0f : 16.0f, height + 2), .color = pen.t.ink, .weight = 600});
  if (analysis::leads(node))
    (in_vain ? draw_hollow_crown : draw_crown)(pen, x + (small ? 60 : 67), y + 4, 15, pen.t.ink);
}

LogsLayout layout_logs(const sim::ClusterView& view, Box panel, bool small) {
  LogsLayout g;
  const float pad = small ? 16 : 24, names = small ? 74 : 96;
  const float top = small ? 34 : 46, beyond = small ? 12 : 34;
  const float first_number = small ? 38 : 62;
  g.number_step = small ? 52 : 72;
  g.gap = small ? 1 : 2;
  g.left = panel.x + pad;
  g.x0 = g.left + names;
  const std::uint64_t last = last_index(view);
  g.column = small ? 21 : 50;
  if (last >= 1000) g.column = std::max(g.column, small ? 30.0f : 50.0f);  // room for the index
  if (last >= 100000) g.column = std::max(g.column, small ? 46.0f : 58.0f);
  // A narrow panel shows only the cells. The user can find the indexes in the inspector.
  g.figures = panel.w > (small ? 430.0f : 520.0f);
  const float figures =
      g.figures ? beyond + first_number + 2 * g.number_step + pad - (small ? 8 : 12) : pad;
  g.columns =
      static_cast<std::uint64_t>(std::max(1.0f, (panel.right() - g.x0 - figures) / g.column));
  g.numbers = g.x0 + static_cast<float>(g.columns) * g.column + beyond + first_number;
  const float slack = panel.right() - pad - (g.numbers + 2 * g.number_step);
  if (slack > 0) g.numbers += slack;
  const float rows = static_cast<float>(std::max<std::size_t>(1, view.nodes.size()));
  g.top = panel.y + top;
  g.step = std::max(12.0f, (panel.bottom() - g.top - (small ? 2.0f : 8.0f)) / rows);
  g.cell_h = std::clamp(g.step - 12, 9.0f, small ? 24.0f : 28.0f);
  g.bar = {g.x0, panel.y + (small ? 4.0f : 5.0f), static_cast<float>(g.columns) * g.column, 6};
  return g;
}

std::uint64_t log_scroll_end(const sim::ClusterView& view, const LogsLayout& layout) {
  const std::uint64_t last = last_index(view);
  return last + 1 > layout.columns ? last + 2 - layout.columns : 1;
}

LogsHit hit_logs(const sim::ClusterView& view, const LogsInput& input, Point p) {
  LogsHit hit;
  if (!input.panel.contains(p)) return hit;
  const LogsLayout g = layout_logs(view, input.panel, input.small);
  if (last_index(view) > g.columns && p.y < g.bar.bottom() + 5 && p.x >= g.bar.x &&
      p.x <= g.bar.right()) {
    hit.in_bar = true;
    return hit;
  }
  const float row = (p.y - (g.top - 8)) / g.step;
  if (row >= 0 && row < static_cast<float>(view.nodes.size()))
    hit.node = view.nodes[static_cast<std::size_t>(row)].id;
  const float column = (p.x - g.x0) / g.column;
  if (column >= 0 && column < static_cast<float>(g.columns))
    hit.index = input.first + static_cast<std::uint64_t>(column);
  return hit;
}

namespace {

struct Drawing {
  const sim::ClusterView& view;
  const LogsInput& input;
  const Theme& theme;
  DisplayList& list;
  Pen pen{list, theme};
  LogsLayout g = layout_logs(view, input.panel, input.small);
  std::uint64_t first = std::max<std::uint64_t>(1, input.first), end = first + g.columns;
  float head = input.panel.y + (input.small ? 25.0f : 28.0f);

  // A float cannot hold a large index exactly, so subtract the indexes first.
  float column_of(std::uint64_t index) const {
    return index >= first
               ? g.x0 + static_cast<float>(index - first) * g.column
               : g.x0 - static_cast<float>(std::min<std::uint64_t>(first - index, 4)) * g.column;
  }
  bool hovered() const {
    return input.hovered_index && *input.hovered_index >= first && *input.hovered_index < end;
  }

  void draw_columns() const;
  void draw_indexes() const;
  void draw_heads() const;
  void draw_cells(const sim::NodeView& node, float y) const;
  void draw_lines(const sim::NodeView& node, float y) const;
  void draw_progress(const sim::NodeView& node, float y) const;
  void draw_boxes(const sim::NodeView& node, float y) const;
  void draw_figures(const sim::NodeView& node, float mid) const;
};

// Highlights the column under the mouse, and those that a lesson points at.
void Drawing::draw_columns() const {
  const Box& panel = input.panel;
  if (hovered()) {
    list.rect(
        {column_of(*input.hovered_index) - 1, g.top - 12, g.column + 2, panel.bottom() - g.top + 6},
        5, {.fill = theme.select.faded(0.55f)});
  }
  for (const std::uint64_t index : input.pointed) {
    if (index < first || index >= end) continue;
    const float top = head - 16;
    list.rect({column_of(index) - 2, top, g.column + 4, panel.bottom() - top - 3}, 5,
              pen.stroked(theme.accent, 2));
  }
}

// Draws the index above each column. If the numbers are wider than a column, it draws only every
// second, fifth or tenth index.
void Drawing::draw_indexes() const {
  const Style index_style{
      .size = 13, .color = theme.ink3, .face = Face::kMono, .anchor = Anchor::kMiddle};
  const float widest = list.width(std::to_string(end), index_style) + 4;
  const std::uint64_t every = widest <= g.column       ? 1
                              : widest <= 2 * g.column ? 2
                              : widest <= 5 * g.column ? 5
                                                       : 10;
  for (std::uint64_t i = first; i < end; ++i) {
    const bool hot = hovered() && *input.hovered_index == i;
    if (i % every != 0 && !hot) continue;
    if (hovered() && !hot && every > 1 &&
        (i > *input.hovered_index ? i - *input.hovered_index : *input.hovered_index - i) < every)
      continue;
    Style style = index_style;
    if (hot) {
      style.color = theme.accent;
      style.weight = 700;
    }
    list.text(column_of(i) + g.column / 2, head, std::to_string(i), style);
  }
}

void Drawing::draw_heads() const {
  const std::string heads[] = {tr("durable"), tr("commit"), tr("applied")};
  for (int k = 0; k < 3 && g.figures; ++k) {
    list.text(g.numbers + static_cast<float>(k) * g.number_step, head, heads[k],
              {.size = 13, .color = theme.ink3, .anchor = Anchor::kEnd});
  }
}

void Drawing::draw_cells(const sim::NodeView& node, float y) const {
  if (node.unknown.last.is_covered())
    return draw_covered(pen, {g.x0 + g.gap, y, static_cast<float>(g.columns) * g.column, g.cell_h});
  std::uint64_t from = first;
  if (node.snapshot_index.value >= first && node.first.value > first) {
    const std::uint64_t to = std::min(end - 1, node.snapshot_index.value);
    const float x = column_of(first), w = static_cast<float>(to - first + 1) * g.column;
    draw_snapshot_block(pen, {x + g.gap, y, w - 2 * g.gap, g.cell_h}, node.snapshot_index,
                        node.snapshot_term, input.small ? 13 : 14, input.small);
    from = to + 1;
  }
  const sim::NodeView* leader = view.node(view.leader);
  const float size = std::min(input.small ? 13.0f : 15.0f, g.cell_h * 0.62f);
  for (std::uint64_t i = from; i < end; ++i) {
    draw_cell(pen, {column_of(i) + g.gap, y, g.column - 2 * g.gap, g.cell_h},
              cell_view(node, i, leader), size);
  }
}

// Marks how far the log is durable, applied and committed.
void Drawing::draw_lines(const sim::NodeView& node, float y) const {
  const auto boundary = [&](std::uint64_t index) -> std::optional<float> {
    if (index == 0 || index + 1 < first || index >= end) return std::nullopt;
    return column_of(index + 1);
  };
  if (const auto x = boundary(node.unknown.durable ? 0 : node.durable.value))
    draw_durable_line(pen, *x, y, g.cell_h);
  if (const auto x = boundary(node.unknown.applied ? 0 : node.applied.value))
    draw_applied_line(pen, *x, y, g.cell_h);
  if (const auto x = boundary(node.commit.value)) draw_commit_bar(pen, *x, y, g.cell_h);
}

// Marks the leader's match and next index for this node.
void Drawing::draw_progress(const sim::NodeView& node, float y) const {
  const sim::NodeView* marker = marking_leader(view, input.selected);
  if (marker == nullptr || marker->id == node.id) return;
  for (const sim::ProgressView& progress : marker->progress) {
    if (progress.node != node.id) continue;
    const float my = y + g.cell_h + (input.small ? 6.0f : 8.0f);
    const std::uint64_t match = progress.progress.match.value, next = progress.progress.next.value;
    if (match + 1 >= first && match < end)
      draw_match_mark(pen, match >= first ? column_of(match) + g.column / 2 : g.x0 - 7, my,
                      input.small ? 3.6f : 4.2f);
    if (next >= first && next <= end) {
      const NextKind kind =
          progress.progress.state == raft::ProgressState::kReplicate ? NextKind::kReplicate
          : progress.progress.state == raft::ProgressState::kProbe   ? NextKind::kProbe
                                                                     : NextKind::kSnapshot;
      draw_next_mark(pen, next < end ? column_of(next) + g.column / 2 : column_of(end) + 8,
                     my + 0.5f, kind, input.small ? 4.2f : 5);
    }
  }
}

void Drawing::draw_boxes(const sim::NodeView& node, float y) const {
  for (const auto& [whose, index] : input.boxed) {
    if (whose != node.id || index < first || index >= end) continue;
    list.rect({column_of(index), y - 2, g.column, g.cell_h + 4}, 4,
              pen.stroked(theme.accent.faded(0.8f), 1.6f));
  }
}

void Drawing::draw_figures(const sim::NodeView& node, float mid) const {
  const std::uint64_t figures[] = {node.durable.value, node.commit.value, node.applied.value};
  const sim::Untold unknown[] = {node.unknown.durable, node.unknown.commit, node.unknown.applied};
  std::array<bool, 3> changed{};
  for (const LogsInput::Changed& change : input.changed) {
    if (change.node == node.id) changed = {change.durable, change.commit, change.applied};
  }
  for (std::size_t k = 0; k < 3 && g.figures; ++k) {
    Style style{.size = input.small ? 13.0f : 15.0f,
                .color = changed[k] ? theme.accent : theme.ink,
                .face = Face::kMono,
                .weight = changed[k] ? 700 : 400,
                .anchor = Anchor::kEnd};
    const std::string text = unknown[k]    ? figure_text(0, unknown[k])
                             : input.small ? short_count(figures[k])
                                           : std::to_string(figures[k]);
    const float x = g.numbers + static_cast<float>(k) * g.number_step;
    list.text(x, mid + 5.5f, text, style);
    if (changed[k])
      list.line({x - list.width(text, style), mid + 10}, {x, mid + 10},
                {.stroke = theme.accent, .width = 2});
  }
}

}  // namespace

void build_logs(const sim::ClusterView& view, const LogsInput& input, const Theme& theme,
                DisplayList& list) {
  const Drawing drawing{view, input, theme, list};
  const Box& panel = input.panel;
  const LogsLayout& g = drawing.g;
  list.push_clip(panel);
  list.rect(panel, 0, {.fill = theme.panel});
  list.text(g.left, drawing.head, input.title.empty() ? tr("Logs") : input.title,
            {.size = 14, .color = theme.ink, .weight = 600});
  drawing.draw_columns();
  drawing.draw_indexes();
  draw_bar(drawing.pen, view, g, drawing.first);
  drawing.draw_heads();
  for (std::size_t r = 0; r < view.nodes.size(); ++r) {
    const sim::NodeView& node = view.nodes[r];
    const float y = g.top + static_cast<float>(r) * g.step;
    const float mid = y + g.cell_h / 2;
    if (node.id == input.selected) {
      list.rect({panel.x + 8, y - 8, panel.w - 16, g.step - 2}, 6,
                {.fill = theme.select.faded(0.55f)});
    }
    constexpr float kFullHeight = 28;  // pass a fixed height, so that names never shrink
    draw_row_name(drawing.pen, {g.left, mid}, node, input.small, kFullHeight, false);
    const bool down = node.state == sim::NodeState::kDown;
    if (down) list.push_alpha(0.5f);
    list.push_clip({g.x0 - 14, panel.y, static_cast<float>(g.columns) * g.column + 34, panel.h});
    drawing.draw_cells(node, y);
    drawing.draw_lines(node, y);
    drawing.draw_progress(node, y);
    drawing.draw_boxes(node, y);
    list.pop_clip();
    drawing.draw_figures(node, mid);
    if (down) list.pop_alpha();
  }
  list.pop_clip();
}

}  // namespace scene
