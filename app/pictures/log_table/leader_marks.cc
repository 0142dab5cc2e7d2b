// Draws what the leader believes of a follower, below that follower's log: match, next, and how it
// sends. Watch has room only for the two signs. Step adds their words and numbers.
#include <algorithm>
#include <cmath>
#include <string>

#include "app/pictures/log_table/table_parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kSignRadius = 4, kBesideSign = 8, kMarkHeight = 16, kBetweenMarks = 7;

std::string sending_word(Progress::Sending sending) {
  switch (sending) {
    case Progress::Sending::kProbes:
      return tr("probe");
    case Progress::Sending::kEntries:
      return tr("replicate");
    case Progress::Sending::kSnapshot:
      return tr("snapshot");
    case Progress::Sending::kUntold:
      break;
  }
  return "";
}

// Reads "next 5", or "next 8 → 2" if the step has changed it.
struct MarkText {
  std::string lead, value;
  bool lit = false;

  Type lead_type(const TableCanvas& c) const { return {kDeskText, c.theme.ink2, Font::kPlain}; }
  Type value_type(const TableCanvas& c) const {
    return lit ? Type{kDeskText, c.theme.ink} : lead_type(c);
  }
  float width(const TableCanvas& c) const {
    return c.brush.width(lead, lead_type(c)) + c.brush.width(value, value_type(c));
  }
  void draw(const TableCanvas& c, Point at) const {
    c.brush.text(at, lead, lead_type(c));
    c.brush.text({at.x + c.brush.width(lead, lead_type(c)), at.y}, value, value_type(c));
  }
};

// `before` is empty if the leader has only just begun to keep the value.
MarkText mark_text(const std::string& name, const std::string& before, const std::string& now,
                   bool compares) {
  MarkText text{name.empty() ? "" : name + " ", now, compares && before != now};
  if (text.lit && !before.empty()) text.lead += before + " → ";
  return text;
}

// Returns where the sign for this index stands.
float middle_of(const Table& table, const TableRow& row, std::uint64_t index) {
  if (index == 0) return table.logs - 4;
  if (table.columns.all.empty()) return table.logs + 10;
  if (index > table.columns.all.back().last) return table.columns.width() + 10;
  return centre_of(table.cells_of(row, index, index)).x;
}

// The marks of one row of Step. They stand between `from_` and `to_`, which keep them clear of the
// word for the sending, of replaced entries, and of the store.
class StepMarks {
 public:
  StepMarks(TableCanvas& c, const Node& node, const TableRow& row)
      : c_(c), node_(node), row_(row), y_(row.marks + kMarkHeight / 2) {
    const Table& table = c.table;
    to_ = table.place == StorePlace::kBelow ? table.store - kStoreLabel : table.right;
    for (const TableSpot& spot : c.spots) {
      if (spot.node != node.id || spot.box.y < row.marks) continue;
      const float left = replaced_.w > 0 ? std::min(replaced_.x, spot.box.x) : spot.box.x;
      replaced_ = {left, row.marks, std::max(replaced_.right(), spot.box.right()) - left, 0};
    }
  }

  void draw(const Progress& now) {
    const Node* const earlier = c_.before(node_.id);
    const Progress* const was =
        earlier != nullptr && earlier->progress ? &*earlier->progress : nullptr;
    const auto text = [&](const std::string& name, std::uint64_t Progress::*index) {
      return mark_text(name, was == nullptr ? "" : std::to_string(was->*index),
                       std::to_string(now.*index), earlier != nullptr);
    };
    draw_sending(mark_text("", was == nullptr ? "" : sending_word(was->sending),
                           sending_word(now.sending), earlier != nullptr));
    Mark match{TablePart::kMatch, now.match, text(tr("match"), &Progress::match), true};
    Mark next{TablePart::kNext, now.next, text(tr("next"), &Progress::next), false};
    if (now.next == 0) next.text = {tr("next") + " ", "–"};
    arrange(match, next);
    draw_mark(match);
    draw_mark(next);
  }

  // The leader's own row has room to say where its log begins.
  void draw_first(std::uint64_t first) const {
    const float x = c_.table.cells_of(row_, first - 1, first - 1).right();
    const std::string text = tr("first") + " " + std::to_string(first);
    const Type type{kDeskText, c_.theme.ink2, Font::kPlain};
    if (x + c_.brush.width(text, type) <= to_ && replaced_.right() <= x)
      c_.brush.text({x, y_}, text, type);
  }

 private:
  struct Mark {
    TablePart part = TablePart::kMatch;
    std::uint64_t index = 0;
    MarkText text;
    bool text_first = false;  // its text stands left of its sign
    float sign = 0;           // where the sign belongs
    float x = 0, w = 0;

    float sign_as_placed() const { return text_first ? x + w - kSignRadius : x + kSignRadius; }
    void point_at_sign() { x = text_first ? sign + kSignRadius - w : sign - kSignRadius; }
  };

  void draw_sending(const MarkText& text) {
    const float x = c_.table.column_of(Field::kRole)->x, w = text.width(c_);
    if (text.lit && w > 0) c_.light({x - 4, row_.marks, w + 8, kMarkHeight});
    text.draw(c_, {x, y_});
    from_ = x + w + 4 + kBetweenMarks;
  }

  // Each sign stands below its entry if it can. Otherwise the marks move aside, in their order.
  void arrange(Mark& match, Mark& next) const {
    for (Mark* mark : {&match, &next}) {
      mark->w = mark->text.width(c_) + kSignRadius + kBesideSign;
      mark->sign = middle_of(c_.table, row_, mark->index);
      mark->point_at_sign();
    }
    if (match.x < from_) {
      match.text_first = false;
      match.point_at_sign();
    }
    match.x = std::max(match.x, from_);
    if (replaced_.w > 0) {
      // The replaced entries keep their places. Match is before them, or else both marks follow.
      const float after = replaced_.right() + kBetweenMarks;
      if (match.x + match.w + 4 > replaced_.x) match.x = std::max(match.x, after);
      next.x = std::max(next.x, after);
    }
    next.x = std::min(std::max(next.x, match.x + match.w + kBetweenMarks), to_ - next.w);
    match.x = std::min(match.x, next.x - kBetweenMarks - match.w);
  }

  void draw_mark(const Mark& mark) {
    const Box box{mark.x - 3, row_.marks, mark.w + 6, kMarkHeight};
    if (mark.text.lit) c_.light(box);
    c_.spots.push_back({mark.part, node_.id, box, mark.index});
    mark.text.draw(c_, {mark.text_first ? mark.x : mark.x + kSignRadius + kBesideSign, y_});
    // A sign that has moved away from its entry would point at another one.
    const float x = mark.sign_as_placed();
    const TableHit below = hit_table(c_.table, {x, row_.y});
    const Columns& columns = c_.table.columns;
    const bool is_beyond = !columns.all.empty() && mark.index > columns.all.back().last;
    const bool points = std::abs(x - mark.sign) < 1 || (is_beyond && x > mark.sign) ||
                        (below.column != nullptr && below.column->has(mark.index));
    if (points && (mark.part == TablePart::kMatch || mark.index > 0))
      draw_progress_sign(c_, {x, y_},
                         mark.part == TablePart::kMatch ? LogMark::kMatch : LogMark::kNext,
                         mark.text.lit ? c_.theme.ink : c_.theme.ink2);
  }

  TableCanvas& c_;
  const Node& node_;
  const TableRow& row_;
  float y_, from_ = 0, to_ = 0;
  Box replaced_;  // all replaced entries of the row
};

}  // namespace

void draw_progress_sign(const TableCanvas& c, Point at, LogMark mark, Color color) {
  const float r = c.is(Density::kStep) ? kSignRadius : 3.4F;
  scene::Paint paint = c.brush.pen().stroked(color, 1.3F);
  if (mark == LogMark::kMatch) paint.fill = color;
  c.list.path({{at.x, at.y - r}, {at.x + r, at.y + 0.85F * r}, {at.x - r, at.y + 0.85F * r}}, true,
              paint);
}

void draw_leader_marks(TableCanvas& c, const Node& node, const TableRow& row) {
  if (row.marks == 0 || !node.log) return;
  if (c.is(Density::kStep)) {
    StepMarks marks(c, node, row);
    if (node.progress) return marks.draw(*node.progress);
    if (node.log->compacted > 0) marks.draw_first(node.log->compacted + 1);
    return;
  }
  if (!node.progress) return;
  const float y = row.marks + 3.5F, match = middle_of(c.table, row, node.progress->match);
  const float next = std::max(middle_of(c.table, row, node.progress->next), match + 9);
  if (node.progress->match > 0) draw_progress_sign(c, {match, y}, LogMark::kMatch, c.theme.ink);
  if (node.progress->next > 0) draw_progress_sign(c, {next, y}, LogMark::kNext, c.theme.ink);
  c.see(LogMark::kMatch);
  c.see(LogMark::kNext);
}

}  // namespace picture
