// Draws the log of one row: its entries, its snapshots, and the marks on and below them.
#include <algorithm>
#include <string>
#include <utility>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/simple_parts.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

using picture::Column;
using picture::EntryState;
using picture::Stretch;
using words::tr;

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

NextKind kind_of_next(picture::Progress::Sending sending) {
  using enum picture::Progress::Sending;
  if (sending == kEntries) return NextKind::kReplicate;
  return sending == kProbes ? NextKind::kProbe : NextKind::kSnapshot;
}

class LogRow {
 public:
  // REQUIRES: the node has a log, and there are columns.
  LogRow(RowsCanvas& c, const picture::Node& node, const SimpleRow& row)
      : c_(c), columns_(c.layout.columns), node_(node), log_(*node.log), row_(row) {}

  float draw() {
    const bool faded = node_.health == picture::Health::kDown;
    if (faded) c_.pen.list.push_alpha(0.62F);
    draw_held();
    draw_commit_and_applied();
    if (faded) c_.pen.list.pop_alpha();
    for (const picture::FormerEntry& entry : log_.former) draw_former(entry);
    if (log_.coming.last > log_.last) draw_coming_snapshot();
    if (node_.progress) draw_progress(*node_.progress);
    draw_differences();
    return end_;
  }

 private:
  Box box_of(std::uint64_t first, std::uint64_t last) const {
    const auto [from, to] = columns_.span(first, last);
    return {from, row_.y, to - from, c_.layout.cell_h};
  }
  const Column& column_of(std::uint64_t index) const {
    return *std::partition_point(columns_.all.begin(), columns_.all.end() - 1,
                                 [index](const Column& one) { return one.last < index; });
  }

  // Notes where the committed and the applied entries end, if that is in this box.
  void passed(const Box& box, std::uint64_t first, std::uint64_t last) {
    const auto note = [&](std::uint64_t index, float& edge) {
      if (index < first) return;
      edge = box.x + box.w * picture::real(std::min(index, last) - first + 1) /
                         picture::real(last - first + 1);
    };
    note(node_.commit.value_or(0), commit_end_);
    note(node_.applied.value_or(0), applied_end_);
    end_ = box.right();
  }

  void draw_cell(const Box& box, const Stretch& entries, picture::CellLook look) {
    look.size = picture::kSmallestText;
    look.with_term = true;
    look.skipped = entries.first == entries.last && log_.has_skipped(entries.first);
    picture::draw_entries(c_.brush, c_.for_brush(box), entries, look);
    c_.see(mark_of(entries.state));
    if (look.skipped) c_.see(LogMark::kSkipped);
    passed(box, entries.first, entries.last);
  }

  void draw_fold(const Column& fold) {
    constexpr float kBetween = 2;
    const Stretch* newest = log_.stretch_at(std::min(fold.last, log_.last));
    if (newest == nullptr) return;
    const float least = picture::term_part_width(newest->term) * c_.brush.scale() + kBetween;
    // What follows a snapshot within the fold keeps clear of it.
    bool follows = log_.compacted >= fold.first;
    const auto draw_stripe = [&](const picture::Stripe& stripe) {
      const float gap = std::exchange(follows, true) ? std::min(kBetween, stripe.w / 2) : 0;
      const bool many = stripe.entries.first < stripe.entries.last;
      draw_cell({stripe.x + gap, row_.y, stripe.w - gap, c_.layout.cell_h}, stripe.entries,
                {.stacked = many && stripe.w > least + 10, .counted = true});
    };
    const std::uint64_t commit = node_.commit.value_or(0);
    for (picture::Stripe stripe : columns_.stripes(log_, fold, least)) {
      // A committed entry may not be stored yet. The post must not cross such a stripe.
      if (stripe.entries.first <= commit && commit < stripe.entries.last) {
        stripe.w /= 2;
        picture::Stripe before = stripe;
        before.entries.last = commit;
        draw_stripe(before);
        stripe.entries.first = commit + 1;
        stripe.x += stripe.w;
      }
      draw_stripe(stripe);
    }
  }

  void draw_held() {
    const PartScope owner(c_.pen.list, PartKind::kLog, {node_.id.value});
    if (log_.compacted > 0) {
      const Box box = box_of(1, log_.compacted);
      picture::draw_sheets_with_term(c_.brush, c_.for_brush(box), log_.snapshot_term,
                                     log_.compacted);
      passed(box, 1, log_.compacted);
    }
    for (const Column& column : columns_.all) {
      if (column.is_fold()) {
        if (column.first <= log_.last) draw_fold(column);
      } else if (const Stretch* stretch = log_.stretch_at(column.first)) {
        draw_cell({column.x, row_.y, column.w, c_.layout.cell_h},
                  {column.first, column.first, stretch->term, stretch->state},
                  {.command = log_.command_at(column.first)});
      }
    }
  }

  void draw_commit_and_applied() {
    const float start = c_.layout.cards, height = c_.layout.cell_h;
    if (applied_end_ > start) {
      picture::draw_applied_line(c_.brush,
                                 c_.for_brush({start, row_.y, applied_end_ - start, height}));
      c_.see(LogMark::kAppliedLine);
    }
    if (commit_end_ <= start) return;
    const std::uint64_t commit = std::min(*node_.commit, log_.last);
    const float x = commit_end_ + (column_of(commit).last == commit ? columns_.gap / 2 : 1);
    const Box post = c_.for_brush({x, row_.y, 0, height});
    picture::draw_commit_post(c_.brush, picture::centre_of(post), post.h);
    c_.see(LogMark::kCommitPost);
  }

  // A replaced entry lies below the new one, and a crashed one in the gap that it has left.
  void draw_former(const picture::FormerEntry& entry) {
    constexpr float kReplacedHeight = 13, kCross = 13;
    if (column_of(entry.index).is_fold() || (!entry.crash && row_.replaced == 0)) return;
    Box box = box_of(entry.index, entry.index);
    if (!entry.crash) box = {box.x, row_.replaced, box.w, kReplacedHeight};
    draw_former_frame(c_, box, entry.term, entry.crash);
    c_.see(entry.crash ? LogMark::kCrashed : LogMark::kReplaced);
    if (entry.crash) end_ = std::max(end_, box.right());
    const Style style{.size = std::min(c_.layout.text_size, 12.0F),
                      .color = c_.pen.t.ink2,
                      .face = Face::kMono,
                      .anchor = Anchor::kMiddle};
    const float room = box.w - kCross - 3;
    const std::string term = std::to_string(entry.term.value);
    std::string text = entry.command.empty() ? tr("term {1}", term) : term + " " + entry.command;
    if (c_.pen.list.width(text, style) > room)
      text = entry.command.empty() || room < 24
                 ? term
                 : fitted_label(c_.pen.list.measure(), entry.command, room, style);
    if (c_.pen.list.width(text, style) <= room)
      c_.pen.list.text(box.x + kCross + room / 2, box.y + box.h / 2 + 0.35F * style.size, text,
                       style);
  }

  // It fills as its chunks are stored.
  void draw_coming_snapshot() {
    const picture::ComingSnapshot& coming = log_.coming;
    Box box = box_of(log_.last + 1, coming.last);
    const float start = log_.last == 0 ? box.x : std::max(box.x, end_ + columns_.gap);
    box = {start, box.y, std::max(4.0F, box.right() - start), box.h};
    end_ = std::max(end_, box.right());
    picture::draw_entries(c_.brush, c_.for_brush(box),
                          {log_.last + 1, coming.last, coming.term, EntryState::kUnsynced},
                          {.blank = true});
    std::string whole = tr("a snapshot up to {1} is being sent", coming.last);
    if (coming.stored_chunks > 0) {
      const float share = picture::real(coming.stored_chunks) / picture::real(coming.chunks);
      c_.pen.list.rect({box.x, box.y, box.w * share, box.h}, 4,
                       {.fill = c_.pen.t.term(coming.term).faded(0.25F)});
      whole = tr("snapshot to {1} · {2} of {3} chunks", coming.last, coming.stored_chunks,
                 coming.chunks);
    }
    const Style style{
        .size = c_.layout.text_size, .color = c_.pen.t.ink, .anchor = Anchor::kMiddle};
    for (const std::string& text : {whole, tr("snapshot to {1}", coming.last), tr("snapshot")}) {
      if (c_.pen.list.width(text, style) + 6 > box.w) continue;
      c_.pen.list.text(box.x + box.w / 2, box.y + box.h / 2 + 0.35F * style.size, text, style);
      return;
    }
  }

  void draw_progress(const picture::Progress& progress) {
    const auto middle = [this](std::uint64_t index) {
      if (index == 0) return c_.layout.cards - 4;
      if (index > columns_.all.back().last) return columns_.width() + 10;
      return picture::centre_of(box_of(index, index)).x;
    };
    const float y = row_.y + c_.layout.cell_h + 7.5F, match = middle(progress.match);
    if (progress.match > 0) draw_match_mark(c_.pen, match, y, 3.2F);
    draw_next_mark(c_.pen, std::max(middle(progress.next), match + 9), y,
                   kind_of_next(progress.sending), 3.6F);
    c_.see(LogMark::kMatch);
    c_.see(LogMark::kNext);
  }

  void draw_differences() {
    for (const Column& column : columns_.all) {
      const auto is_here = [&](const auto& one) {
        return one.first == node_.id && column.has(one.second);
      };
      if (std::none_of(c_.input.boxed.begin(), c_.input.boxed.end(), is_here)) continue;
      c_.pen.list.rect(box_of(column.first, column.last).inset(-1.5F), 5,
                       c_.pen.stroked(c_.pen.t.accent.faded(0.8F), 1.4F));
      end_ = std::max(end_, column.x + column.w);
    }
  }

  RowsCanvas& c_;
  const picture::Columns& columns_;
  const picture::Node& node_;
  const picture::Log& log_;
  const SimpleRow& row_;
  float end_ = c_.layout.cards, commit_end_ = 0, applied_end_ = 0;
};

}  // namespace

void draw_former_frame(const RowsCanvas& c, const Box& box, raft::Term term, bool crash) {
  if (crash) {
    picture::draw_missing_entry(c.brush, c.for_brush(box));
  } else {
    c.pen.list.rect(box.inset(0.5F), 3, c.pen.stroked(c.pen.t.term_line(term), 1));
  }
  draw_icon(c.pen, Icon::kCross, box.x + std::min(8.0F, box.w / 2), box.y + box.h / 2,
            c.pen.t.danger, 0.7F);
}

float draw_log_cells(RowsCanvas& c, const picture::Node& node, const SimpleRow& row) {
  const SimpleLogsLayout& g = c.layout;
  if (node.log) return g.columns.all.empty() ? g.cards : LogRow(c, node, row).draw();
  const float end = g.columns.all.empty() ? g.cards_end - 4 : g.columns.width();
  draw_covered(c.pen, {g.cards, row.y, end - g.cards, g.cell_h});
  return end;
}

}  // namespace scene
