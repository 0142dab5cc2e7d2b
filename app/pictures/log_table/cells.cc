// Draws the log of one row: its compacted part, its entries, and the marks on and below them.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/glide.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kBetweenStripes = 2;

LogMark mark_of(EntryState state) {
  switch (state) {
    case EntryState::kCommitted:
      return LogMark::kCommitted;
    case EntryState::kStored:
      return LogMark::kStored;
    case EntryState::kUnsynced:
      return LogMark::kUnsynced;
    case EntryState::kDoomed:
      return LogMark::kDoomed;
    case EntryState::kUntold:
      break;
  }
  return LogMark::kUntold;
}

class LogRow {
 public:
  // REQUIRES: the node has a log, and there are columns.
  LogRow(TableCanvas& c, const Node& node, const TableRow& row)
      : c_(c),
        table_(c.table),
        columns_(c.table.columns),
        node_(node),
        log_(*node.log),
        row_(row) {}

  float draw() {
    if (c_.is(Density::kStep)) light_changes();
    const bool faded = at_desk_ && node_.health == Health::kDown;
    if (faded) c_.list.push_alpha(0.62F);
    draw_held();
    if (faded) c_.list.pop_alpha();
    for (const FormerEntry& entry : log_.former) draw_former(entry);
    if (log_.coming.last > log_.last) draw_coming_snapshot();
    draw_differences();
    return end_;
  }

 private:
  Box box_of(std::uint64_t first, std::uint64_t last) const {
    return table_.cells_of(row_, first, last);
  }
  const Column& column_of(std::uint64_t index) const {
    return *std::partition_point(columns_.all.begin(), columns_.all.end() - 1,
                                 [index](const Column& one) { return one.last < index; });
  }

  // Lights what the step has compacted, and the entries that it has added or replaced.
  void light_changes() const {
    const Node* const earlier = c_.before(node_.id);
    if (earlier == nullptr || !earlier->log) return;
    const Log& was = *earlier->log;
    const auto light = [this](std::uint64_t first, std::uint64_t last) {
      if (first <= last) c_.light(box_of(first, last).inset(-2.5F));
    };
    if (log_.compacted != was.compacted) light(1, log_.compacted);
    light(std::max(first_conflict(was, log_, was.last + 1), log_.compacted + 1), log_.last);
  }

  // Notes where the committed and the applied entries end, if that is in this box.
  void passed(const Box& box, std::uint64_t first, std::uint64_t last) {
    const auto note = [&](std::uint64_t index, float& edge) {
      if (index < first) return;
      edge = box.x + box.w * real(std::min(index, last) - first + 1) / real(last - first + 1);
    };
    note(node_.commit.value_or(0), commit_end_);
    note(node_.applied.value_or(0), applied_end_);
    end_ = box.right();
  }

  void draw_cell(const Box& box, const Stretch& entries, CellLook look) {
    look.node = node_.id;
    look.size = at_desk_ ? kSmallestText : table_.text_size;
    look.shortens = at_desk_;
    look.skipped = entries.first == entries.last && log_.has_skipped(entries.first);
    draw_entries(c_.signs, c_.for_signs(box), entries, look);
    c_.see(mark_of(entries.state));
    if (look.skipped) c_.see(LogMark::kSkipped);
    passed(box, entries.first, entries.last);
  }

  void draw_single(const Column& column) {
    Box box = box_of(column.first, column.first);
    const Stretch* const stretch = log_.stretch_at(column.first);
    if (stretch == nullptr) {
      if (!at_desk_ && is_highlighted(c_.content, column, node_.id))
        draw_missing_entry(c_.signs, c_.for_signs(box));
      return;
    }
    const Stretch entry{column.first, column.first, stretch->term, stretch->state};
    Glide* const glide = c_.look.glide;
    const float landed = glide == nullptr ? 1 : glide->drop(node_.id, column.first, stretch->term);
    box.y -= (1 - landed) * table_.gap / 2;
    c_.list.push_alpha(0.3F + 0.7F * landed);
    draw_cell(
        box, entry,
        {.command = column.wide && !column.opening ? log_.command_at(column.first) : nullptr});
    c_.list.pop_alpha();
  }

  float least_stripe(const Column& fold) const {
    const Stretch* const newest = log_.stretch_at(std::min(fold.last, log_.last));
    return term_part_width(newest == nullptr ? Term{} : newest->term) * table_.sign_scale +
           kBetweenStripes;
  }
  std::vector<Stripe> stripes_in(const Column& fold) const {
    return columns_.stripes(log_, fold, least_stripe(fold),
                            c_.look.posts ? node_.commit.value_or(0) : 0);
  }

  // Where unlike entries share a column, each stretch is a stripe with its term.
  void draw_fold(const Column& fold) {
    // What follows the compacted part within the fold keeps clear of it.
    bool follows = log_.compacted >= fold.first;
    for (const auto& [entries, x, w] : stripes_in(fold)) {
      const float gap = std::exchange(follows, true) ? std::min(kBetweenStripes, w / 2) : 0;
      const bool whole = entries.first == fold.first && entries.last == fold.last;
      const bool stacks = whole || (c_.look.counts_folds && entries.first < entries.last);
      draw_cell(
          {x + gap, row_.y, w - gap, table_.cell_h}, entries,
          {.stacked = stacks && w > least_stripe(fold) + 10, .counted = c_.look.counts_folds});
    }
    if (at_desk_ || log_.last >= fold.last || log_.last == log_.compacted) return;
    // The marked place of an entry that it lacks needs that room.
    const auto is_lacked = [this](const Highlight& one) {
      return one.row == node_.id && one.first > log_.last;
    };
    if (std::any_of(c_.content.highlights.begin(), c_.content.highlights.end(), is_lacked)) return;
    const Point end{end_ + 10, row_.y + table_.cell_h / 2};
    c_.brush.try_label(end, tr("to {1}", log_.last), {kSmallestText, c_.faint(), Font::kPlain},
                       {end.x, table_.panel.y, columns_.width() - end.x, table_.panel.h});
  }

  void draw_compacted_part() {
    Box box = box_of(1, log_.compacted);
    if (const std::vector<Stripe> later = stripes_in(column_of(log_.compacted)); !later.empty())
      box.w = later.front().x - box.x;
    draw_compacted(c_.signs, c_.for_signs(box), log_.snapshot_values);
    c_.brush.take(
        {MarkKind::kSnapshot, box, false, node_.id, {1, log_.compacted, log_.snapshot_term}});
    passed(box, 1, log_.compacted);
    start_ = box.right() + (column_of(log_.compacted).last == log_.compacted ? columns_.gap : 0);
  }

  void draw_held() {
    const scene::PartScope owner(c_.list, scene::PartKind::kLog, {node_.id.value});
    if (log_.compacted > 0) draw_compacted_part();
    for (const Column& column : columns_.all) {
      if (column.last <= log_.compacted) continue;
      if (!column.is_fold()) draw_single(column);
      if (column.is_fold() && column.first <= log_.last) draw_fold(column);
    }
    if (c_.look.posts) draw_commit_and_applied();
  }

  void draw_commit_and_applied() {
    if (applied_end_ > start_) {
      draw_applied_line(c_.signs,
                        c_.for_signs({start_, row_.y, applied_end_ - start_, table_.cell_h}));
      c_.see(LogMark::kAppliedLine);
    }
    if (commit_end_ <= table_.logs) return;
    const std::uint64_t commit = std::min(node_.commit.value_or(0), log_.last);
    const float x = commit_end_ + (column_of(commit).last == commit ? columns_.gap / 2 : 1);
    const Box post = c_.for_signs({x, row_.y, 0, table_.cell_h});
    draw_commit_post(c_.signs, centre_of(post), post.h);
    c_.see(LogMark::kCommitPost);
  }

  void cross_corner(const Box& cell, std::uint64_t index) {
    const Point at{cell.right() + 1, cell.y - 1};
    c_.brush.disc(at, 4, c_.theme.panel);
    scene::draw_icon(c_.brush.pen(), scene::Icon::kCross, at.x, at.y, c_.theme.danger, 0.7F);
    c_.spots.push_back({TablePart::kFormer, node_.id, box_around(at, 12, 12), index});
  }

  // A crashed entry lies in the gap that it has left. A replaced one lies below the new one in
  // Step. Watch has no line for it, because the rows would move: there it follows the columns.
  void draw_former(const FormerEntry& entry) {
    constexpr float kReplacedHeight = 13, kCross = 13;
    if (column_of(entry.index).is_fold()) return;
    Box box = box_of(entry.index, entry.index);
    c_.see(entry.crash ? LogMark::kCrashed : LogMark::kReplaced);
    if (!entry.crash && row_.replaced > 0) box = {box.x, row_.replaced, box.w, kReplacedHeight};
    if (!entry.crash && row_.replaced == 0) {
      if (entry.index <= log_.last) cross_corner(box, entry.index);
      box = {std::max(end_, columns_.width()) + 12, box.y, box.w + kCross, box.h};
      if (box.right() > table_.logs_end - 4) return;
    }
    draw_former_frame(c_, box, entry.term, entry.crash);
    c_.spots.push_back({TablePart::kFormer, node_.id, box, entry.index});
    if (box.y == row_.y) end_ = std::max(end_, box.right());
    const scene::Style style{.size = std::min(table_.text_size, kDeskText),
                             .color = c_.theme.ink2,
                             .face = scene::Face::kMono,
                             .anchor = Anchor::kMiddle};
    const float room = box.w - kCross - 3;
    const std::string term = std::to_string(entry.term.value);
    const std::string text =
        entry.command.empty() || room < c_.list.width(term + " x=1", style)
            ? term
            : scene::fitted_label(c_.list.measure(), term + " " + entry.command, room, style);
    if (c_.list.width(text, style) <= room)
      c_.list.text(box.x + kCross + room / 2, box.y + box.h / 2 + 0.35F * style.size, text, style);
  }

  // It fills as its chunks are stored.
  void draw_coming_snapshot() {
    const ComingSnapshot& coming = log_.coming;
    Box box = box_of(log_.last + 1, coming.last);
    const float start = log_.last == 0 ? box.x : std::max(box.x, end_ + columns_.gap);
    box = {start, box.y, std::max(4.0F, box.right() - start), box.h};
    end_ = std::max(end_, box.right());
    draw_entries(c_.signs, c_.for_signs(box),
                 {log_.last + 1, coming.last, coming.term, EntryState::kUnsynced}, {.blank = true});
    std::string whole = tr("a snapshot up to {1} is being sent", coming.last);
    if (coming.stored_chunks > 0) {
      const float share = real(coming.stored_chunks) / real(coming.chunks);
      c_.list.rect({box.x, box.y, box.w * share, box.h}, 4,
                   {.fill = c_.theme.term(coming.term).faded(0.25F)});
      whole = tr("snapshot to {1} · {2} of {3} chunks", coming.last, coming.stored_chunks,
                 coming.chunks);
    }
    const Type type{table_.text_size, c_.theme.ink, Font::kPlain, Anchor::kMiddle};
    for (const std::string& text : {whole, tr("snapshot to {1}", coming.last), tr("snapshot")}) {
      if (c_.brush.width(text, type) + 6 <= box.w) return c_.brush.text(centre_of(box), text, type);
    }
  }

  void draw_differences() {
    for (const Column& column : columns_.all) {
      const auto is_here = [&](const auto& one) {
        return one.first == node_.id && column.has(one.second);
      };
      if (std::none_of(c_.look.boxed.begin(), c_.look.boxed.end(), is_here)) continue;
      c_.list.rect(box_of(column.first, column.last).inset(-1.5F), 5,
                   c_.brush.pen().stroked(c_.theme.accent.faded(0.8F), 1.4F));
      end_ = std::max(end_, column.x + column.w);
    }
  }

  TableCanvas& c_;
  const Table& table_;
  const Columns& columns_;
  const Node& node_;
  const Log& log_;
  const TableRow& row_;
  bool at_desk_ = !c_.is(Density::kWall);
  float start_ = table_.logs, end_ = table_.logs;  // of the entries, and of all that is drawn
  float commit_end_ = 0, applied_end_ = 0;
};

}  // namespace

void draw_former_frame(const TableCanvas& c, const Box& box, Term term, bool crash) {
  const scene::Pen pen = c.brush.pen();
  if (crash) {
    draw_missing_entry(c.signs, c.for_signs(box));
  } else {
    c.list.rect(box.inset(0.5F), 3, pen.stroked(c.theme.term_line(term), 1));
  }
  scene::draw_icon(pen, scene::Icon::kCross, box.x + std::min(8.0F, box.w / 2), box.y + box.h / 2,
                   c.theme.danger, 0.7F);
}

float draw_log_cells(TableCanvas& c, const Node& node, const TableRow& row) {
  const Table& table = c.table;
  if (node.log) return table.columns.all.empty() ? table.logs : LogRow(c, node, row).draw();
  Box box{table.logs, row.y, std::max(48.0F, table.columns.width() - table.logs), table.cell_h};
  if (c.is(Density::kWall)) {
    const scene::PartScope owner(c.list, scene::PartKind::kLog, {node.id.value});
    draw_entries(c.brush, box, {.state = EntryState::kUntold}, {node.id});
    return box.right();
  }
  box.w = (table.columns.all.empty() ? table.logs_end - 4 : table.columns.width()) - box.x;
  scene::draw_covered(c.brush.pen(), box);
  return box.right();
}

}  // namespace picture
