// Draws the logs of the rows, their highlights, and the notes and numbers beside them.
#include <algorithm>

#include "app/pictures/class_picture/grid.h"
#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kNoteSize = 26, kLostCellGap = 14;

float lost_cell_width(const Ruler& ruler, const Note& note) {
  if (note.lost_term.value == 0) return 0;
  return std::max(107.0F, ruler.width(note.lost_command, 28, Font::kCode) + 28);
}

Box cells_of(const Grid& grid, const Row& row, std::uint64_t first, std::uint64_t last) {
  const auto [from, to] = grid.columns.span(first, last);
  return {from, row.look.at.y - grid.cell_height / 2, to - from, grid.cell_height};
}

// `row` 0 asks for a highlight in any row.
bool is_highlighted(const Content& content, const Column& column, NodeId row) {
  return std::any_of(content.highlights.begin(), content.highlights.end(), [&](const auto& one) {
    return one.first <= column.first && column.last <= one.last &&
           (row == NodeId{} || one.row == NodeId{} || one.row == row);
  });
}

void draw_indexes(const Stage& stage, const Grid& grid) {
  const scene::PartScope part(stage.brush.list(), scene::PartKind::kIndexes);
  const Brush& brush = stage.brush;
  const Palette& c = brush.colours();
  const std::vector<Column>& all = grid.columns.all;
  const auto spare = [&](const Column& one) {
    return one.w - brush.width(one.wide ? tr("entry {1}", one.last) : one.heading(), kSmallestText,
                               Font::kPlain);
  };
  const auto crowd = [&](const Column& a, const Column& b) {
    return std::min(spare(a), spare(b)) < -4 || spare(a) + spare(b) < 8;
  };
  const bool named =
      stage.needs.form == Form::kRows &&
      std::adjacent_find(all.begin(), all.end(), crowd) == all.end() &&
      std::any_of(all.begin(), all.end(), [](const Column& one) { return one.wide; });
  std::uint64_t last = 0;
  for (const Node& node : stage.content.nodes) last = std::max(last, node.log ? node.log->last : 0);
  for (const Column& column : all) {
    const bool lit = is_highlighted(stage.content, column, {});
    // A column that is still to come would tell the class what happens next.
    if (column.first > last && !lit) continue;
    const Type type{named && lit && column.w > 100 ? kNoteSize : kSmallestText,
                    lit ? c.ink : c.second_ink, lit ? Font::kStrong : Font::kPlain,
                    Anchor::kMiddle};
    const Point at{column.x + column.w / 2, grid.index_y};
    const Box own{column.x - 3, at.y - 20, column.w + 6, 40};
    if (brush.try_label(at, skipped_heading(stage.content, column),
                        {kSmallestText, type.color, Font::kPlain, Anchor::kMiddle}, own))
      continue;
    brush.try_label(at,
                    named && (column.wide || (!column.is_fold() && column.w > 100))
                        ? tr("entry {1}", column.first)
                        : column.heading(),
                    type, stage.box.inset(-8));
  }
  if (named || last == 0) return;
  brush.try_label({grid.logs - 10, grid.index_y}, tr("entry"),
                  {kSmallestText, c.second_ink, Font::kPlain, Anchor::kEnd}, stage.box.inset(-20));
}

void draw_single(const Stage& stage, const Grid& grid, const Row& row, const Column& column) {
  const Log& log = *row.node->log;
  Box box = cells_of(grid, row, column.first, column.first);
  const Stretch* stretch = log.stretch_at(column.first);
  if (stretch == nullptr) {
    if (is_highlighted(stage.content, column, row.node->id)) draw_missing_entry(stage.brush, box);
    return;
  }
  const Stretch entry{column.first, column.first, stretch->term, stretch->state};
  const float landed =
      stage.glide == nullptr ? 1 : stage.glide->drop(row.node->id, column.first, stretch->term);
  box.y -= (1 - landed) * (grid.pitch - box.h) / 2;
  stage.brush.list().push_alpha(0.3F + 0.7F * landed);
  draw_entries(stage.brush, box, entry,
               {.node = row.node->id,
                .command = column.wide ? log.command_at(column.first) : nullptr,
                .size = stage.content.with_terms ? kSmallestText : grid.text_size,
                .blank = column.opening,
                .with_term = stage.content.with_terms,
                .skipped = log.has_skipped(column.first)});
  stage.brush.list().pop_alpha();
  if (column.opening) stage.brush.take({MarkKind::kEntries, box, false, row.node->id, entry});
}

// Where unlike entries share a column, each stretch is a stripe of its true length.
void draw_fold(const Stage& stage, const Grid& grid, const Row& row, const Column& column) {
  const Log& log = *row.node->log;
  // Where terms are compared, a fold shows its term.
  const bool counted =
      stage.content.commands && !stage.content.with_terms && !stage.needs.shows_only_terms();
  for (const Stripe& stripe : grid.columns.stripes(log, column)) {
    const bool whole = stripe.entries.first == column.first && stripe.entries.last == column.last;
    const bool many = stripe.entries.first < stripe.entries.last;
    draw_entries(stage.brush,
                 {stripe.x, row.look.at.y - grid.cell_height / 2, stripe.w, grid.cell_height},
                 stripe.entries,
                 {.node = row.node->id,
                  .size = grid.text_size,
                  .stacked = (whole || (counted && many)) && stripe.w > 40,
                  .counted = counted});
  }
  if (log.last < column.first || log.last >= column.last) return;
  const Point end{grid.columns.span(log.last, log.last).second + 10, row.look.at.y};
  stage.brush.try_label(end, tr("to {1}", log.last),
                        {kSmallestText, stage.brush.colours().second_ink, Font::kPlain},
                        {end.x, stage.box.y, grid.columns.width() - end.x, stage.box.h});
}

// Draws the post after the committed entries, and the line under the applied ones.
void draw_log_marks(const Stage& stage, const Grid& grid, const Row& row) {
  const Node& node = *row.node;
  if (const std::uint64_t applied = std::min(node.applied.value_or(0), node.log->last); applied > 0)
    draw_applied_line(stage.brush, cells_of(grid, row, 1, applied));
  const std::uint64_t commit = std::min(node.commit.value_or(0), node.log->last);
  if (commit == 0) return;
  const bool ends_column = std::any_of(grid.columns.all.begin(), grid.columns.all.end(),
                                       [commit](const Column& one) { return one.last == commit; });
  // Within a stripe, the post would cross its text.
  const Stretch* stretch = node.log->stretch_at(commit);
  if (!ends_column && stretch != nullptr && stretch->last != commit) return;
  const float x = grid.columns.span(commit, commit).second;
  draw_commit_post(stage.brush, {x + (ends_column ? grid.columns.gap / 2 : 0), row.look.at.y},
                   grid.cell_height);
}

void draw_log(const Stage& stage, const Grid& grid, const Row& row) {
  const scene::PartScope owner(stage.brush.list(), scene::PartKind::kLog, {row.node->id.value});
  const Brush& brush = stage.brush;
  if (!row.node->log) {
    const float width = std::max(48.0F, grid.columns.width() - grid.logs);
    const Box box{grid.logs, row.look.at.y - grid.cell_height / 2, width, grid.cell_height};
    return draw_entries(brush, box, {.state = EntryState::kUntold}, {row.node->id});
  }
  const Log& log = *row.node->log;
  if (log.compacted > 0) {
    const Box box = cells_of(grid, row, 1, log.compacted);
    draw_sheets(brush, box, log.snapshot_term, tr("snapshot"), log.snapshot_values);
    brush.take(
        {MarkKind::kSnapshot, box, false, row.node->id, {1, log.compacted, log.snapshot_term}});
  }
  for (const Column& column : grid.columns.all) {
    if (column.last <= log.compacted) continue;
    (column.is_fold() ? draw_fold : draw_single)(stage, grid, row, column);
  }
  if (stage.content.numbers || stage.needs.form == Form::kFreePlay)
    draw_log_marks(stage, grid, row);
}

// Returns where the row's log and its highlights end.
float end_of_cells(const Stage& stage, const Grid& grid, const Row& row) {
  if (!row.node->log) return grid.columns.width();
  std::uint64_t last = row.node->log->last;
  for (const Highlight& one : stage.content.highlights) {
    if (one.row == NodeId{} || one.row == row.node->id) last = std::max(last, one.last);
  }
  return last == 0 ? grid.logs - 22 : grid.columns.span(last, last).second;
}

}  // namespace

float note_width(const Ruler& ruler, const Note& note) {
  const float cell = lost_cell_width(ruler, note);
  return ruler.width(note.text.text(), kNoteSize) + (cell > 0 ? cell + kLostCellGap : 0);
}

void draw_highlights(const Stage& stage, const Grid& grid) {
  const float rim =
      std::min(grid.columns.gap < 10 ? 5.0F : 7.0F, (grid.pitch - grid.cell_height) / 2);
  for (const Highlight& highlight : stage.content.highlights) {
    const bool all = highlight.row == NodeId{};
    const Row* row = all ? &grid.rows.back() : grid.row_of(highlight.row);
    if (row == nullptr) continue;
    Box box = cells_of(grid, *row, highlight.first, highlight.last).inset(-rim);
    if (all) box = {box.x, grid.index_y - 21, box.w, box.bottom() - grid.index_y + 21};
    const float corner = 0.17F * grid.cell_height + rim;
    // An entry that its node has just committed or applied lights the numbers and the store, too.
    if (!all && grid.store > 0 &&
        (row->node->commit == highlight.last || row->node->applied == highlight.last)) {
      const float high = std::min(grid.pitch, 80.0F);
      const bool adjoins = row->node->log && row->node->log->last == highlight.last;
      if (!adjoins) draw_highlight(stage.brush, box, corner);
      const float x = adjoins ? box.x : grid.side + 10;
      box = {x, row->y - high / 2, stage.box.right() + 4 - x, high};
    }
    draw_highlight(stage.brush, box, corner);
  }
}

void draw_logs(const Stage& stage, const Grid& grid) {
  for (const Row& row : grid.rows) {
    stage.brush.list().push_alpha(0.3F + 0.7F * row.shown);
    draw_log(stage, grid, row);
    stage.brush.list().pop_alpha();
  }
  draw_indexes(stage, grid);
}

// Neighbours in one island share a note that is the same for all of them.
void draw_notes(const Stage& stage, const Grid& grid) {
  const Brush& brush = stage.brush;
  const Box& room = stage.box;
  for (std::size_t first = 0, last = 0; first < grid.rows.size(); first = ++last) {
    const Node& node = *grid.rows[first].node;
    const Note& note = node.note;
    if (note.text.empty()) continue;
    const auto shares_note = [&](const Node& other) {
      return other.note == note && note.lost_term.value == 0 &&
             stage.content.island_of(other.id) == stage.content.island_of(node.id) &&
             other.log == node.log && note.text.arguments().empty();
    };
    while (last + 1 < grid.rows.size() && shares_note(*grid.rows[last + 1].node)) ++last;
    const Point at{end_of_cells(stage, grid, grid.rows[first]) + 22,
                   (grid.rows[first].look.at.y + grid.rows[last].look.at.y) / 2};
    Type type{kNoteSize, note.danger ? brush.colours().danger : brush.colours().ink};
    const std::string text = note.text.text();
    const float cell = lost_cell_width(brush, note);
    const Box lost{at.x + brush.width(text, type) + kLostCellGap, at.y - grid.cell_height / 2, cell,
                   grid.cell_height};
    if (cell > 0 && (!is_inside(lost, room) || !brush.is_free(lost))) continue;
    if (at.x + brush.width(text, type) > room.right()) type.size = kSmallestText;
    if (brush.try_label(at, text, type, room) && cell > 0)
      draw_entries(brush, lost, {0, 0, note.lost_term, EntryState::kDoomed},
                   {{}, &note.lost_command});
  }
}

}  // namespace picture
