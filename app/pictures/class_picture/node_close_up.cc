// Draws three panels above each other. An entry has the same column in all of them.
#include "app/pictures/class_picture/node_close_up.h"

#include <algorithm>
#include <array>

#include "app/pictures/class_picture/log_strip.h"
#include "app/pictures/class_picture/small_cluster.h"
#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kPanelPad = 20, kLeastPanelGap = 6, kAfterName = 12;

struct PanelHeights {
  float memory = 0, disk = 0, machine = 0;
  float all() const { return memory + disk + machine + 2 * kLeastPanelGap; }
};

PanelHeights least_panels(const NodeCloseUp& inside, bool narrow) {
  const NodeMemory& memory = inside.memory;
  PanelHeights least{100, inside.disk.commit ? 140.0F : 114.0F, 100};
  if (memory.term_and_vote || !memory.followers.empty() || narrow) least.memory = 150;
  if (!narrow) return least;
  if (!memory.followers.empty()) least.memory += 80;
  return {least.memory, least.disk + 28, 136};
}

// Each has the paddings at its sides taken off.
struct InsidePanels {
  Box plate, memory, disk, machine;
  float log_x = 0;
  bool has_cluster = false;
};

InsidePanels inside_panels(const Stage& stage, const NodeCloseUp& inside) {
  const PanelHeights least = least_panels(inside, stage.narrow);
  const float spare = std::clamp(stage.box.h - least.all(), 0.0F, 190.0F);
  const float gap = kLeastPanelGap + 0.04F * spare;
  InsidePanels out;
  out.has_cluster =
      !stage.narrow && stage.box.w >= 1160 && stage.box.h >= 40 * real(stage.content.nodes.size());
  out.plate =
      box_around(centre_of(stage.box), stage.box.w + 32, least.all() + spare + 2 * kLeastPanelGap);
  if (out.has_cluster) {
    out.plate.x += kSmallClusterWidth + 36;
    out.plate.w -= kSmallClusterWidth + 36;
  }
  const float x = out.plate.x + gap + kPanelPad, w = out.plate.w - 2 * (gap + kPanelPad);
  out.memory = {x, out.plate.y + gap, w, least.memory + 0.2F * spare};
  out.disk = {x, out.memory.bottom() + gap, w, least.disk + 0.4F * spare};
  out.machine = {x, out.disk.bottom() + gap, w, least.machine + 0.24F * spare};
  out.log_x = x + (stage.narrow ? 216.0F : 284.0F);
  return out;
}

LogStrip::Wish inside_columns(const NodeCloseUp& inside, const InsidePanels& panels) {
  LogStrip::Wish wish{{&inside.memory.log}, {}, panels.log_x, panels.disk.right() - panels.log_x};
  if (inside.disk.log) wish.logs.push_back(&*inside.disk.log);
  const std::uint64_t last = std::max(inside.memory.log.last, wish.logs.back()->last);
  for (const std::uint64_t index :
       {inside.machine.waiting, inside.memory.log.last, inside.memory.commit.value_or(0),
        inside.machine.applied.value_or(0), inside.machine.skipped.index}) {
    if (index <= last) wish.named.push_back(index);
  }
  return wish;
}

// A name with its value, such as "commitIndex 6".
struct NamedValue {
  std::string name, value;
  float size = 28;
  Font font = Font::kPlainCode;
};

class InsidePainter {
 public:
  InsidePainter(const Stage& stage, const NodeCloseUp& inside)
      : stage_(stage),
        brush_(stage.brush),
        c_(stage.brush.colours()),
        inside_(inside),
        memory_(inside.memory),
        at_(inside_panels(stage, inside)),
        strip_(stage.brush, inside_columns(inside, at_)),
        accent_(c_.of(stage.content.node(inside.node)->term.value_or(Term{})).edge) {
    const float stored = std::min(70.0F, at_.disk.h - 60);
    disk_row_ = {at_.log_x, at_.disk.bottom() - 14 - stored, 0, stored};
    const float unstored =
        memory_.followers.empty() && at_.memory.h >= 116 && !stage.narrow ? 56 : 44;
    memory_row_ = {at_.log_x, at_.memory.bottom() - 10 - unstored, 0, unstored};
  }

  void draw() const {
    const scene::PartScope part(brush_.list(), scene::PartKind::kLog, {inside_.node.value});
    brush_.box(at_.plate, 24, c_.plate);
    if (at_.has_cluster) draw_cluster();
    draw_panel(at_.memory, memory_.lost ? c_.plate : c_.paper,
               {memory_.lost ? c_.danger : c_.second_ink, 3, 9, 9});
    draw_panel(at_.disk, c_.paper, {inside_.disk.faulty ? c_.danger : c_.ink, 3});
    if (inside_.machine.is_in_memory) {
      draw_panel(at_.machine, c_.paper, {c_.second_ink, 3, 9, 9});
    } else {
      draw_panel(at_.machine, c_.paper, {c_.ink, 3});
    }
    draw_disk();
    draw_memory();
    draw_machine();
    if (inside_.disk.commit) explain_commit_hint();
  }

 private:
  void draw_panel(const Box& inner, Color fill, const Edge& edge) const {
    brush_.box({inner.x - kPanelPad, inner.y, inner.w + 2 * kPanelPad, inner.h}, 16, fill, edge);
  }

  void draw_cluster() const {
    const float height = std::max(at_.plate.h - 36, 40 * real(stage_.content.nodes.size()));
    const Box column{stage_.box.x - 16, centre_of(stage_.box).y - height / 2, kSmallClusterWidth,
                     height};
    const Box row = small_cluster_row(stage_.content, column, inside_.node);
    const float from = row.right() + 6, to = at_.plate.x + 4;
    brush_.box({row.x - 10, row.y, row.w + 70, row.h}, row.h / 2, c_.plate);
    brush_.shape(std::array{Point{from, row.y}, Point{to, at_.plate.y + 12},
                            Point{to, at_.plate.bottom() - 12}, Point{from, row.bottom()}},
                 c_.plate);
    draw_small_cluster(brush_, stage_.content, column);
  }

  Type quiet(Anchor anchor = Anchor::kStart) const {
    return {kSmallestText, c_.second_ink, Font::kPlain, anchor};
  }

  // Returns where a remark can follow it.
  Point draw_title(const Box& panel, const std::string& title, Color color) const {
    const Type type{roomy() ? 32.0F : 28.0F, color};
    const Point at{panel.x, panel.y + (roomy() ? 29.0F : 22.0F)};
    brush_.label(at, title, type);
    return {at.x + brush_.width(title, type) + 14, at.y + 2};
  }
  bool roomy() const { return !stage_.narrow && at_.machine.h >= 116; }

  void strike(Point left, float width) const {
    brush_.line({{left.x - 4, left.y + 8}, {left.x + width + 4, left.y - 8}}, {c_.danger, 3});
  }

  float lead_of(const NamedValue& one) const {
    return brush_.width(one.name, kSmallestText, one.font) + kAfterName;
  }
  Box box_of(Point left, const NamedValue& one) const {
    return {left.x, left.y - 13, lead_of(one) + brush_.width(one.value, one.size), 26};
  }
  void draw_value(Point left, const NamedValue& one, bool struck = false) const {
    const Point value{left.x + lead_of(one), left.y};
    brush_.label(left, one.name,
                 {kSmallestText, one.font == Font::kPlain ? c_.second_ink : c_.ink, one.font});
    brush_.label(value, one.value, {one.size, struck ? c_.second_ink : c_.ink});
    if (struck) strike(value, brush_.width(one.value, one.size));
  }
  // Draws it only if its place in the panel is free, with some room at both sides.
  bool try_value(Point left, const NamedValue& one, const Box& panel, bool struck) const {
    const Box box = box_of(left, one);
    if (!is_inside(box, panel) || !brush_.is_free(box_around(centre_of(box), box.w + 32, one.size)))
      return false;
    draw_value(left, one, struck);
    return true;
  }
  // The same, with the value's middle at this point.
  bool try_value_at(Point middle, const NamedValue& one, const Box& panel, bool struck) const {
    const float x = middle.x - brush_.width(one.value, one.size) / 2 - lead_of(one);
    return try_value({x, middle.y}, one, panel, struck);
  }

  void draw_term_and_vote(Point left, float pitch, const TermAndVote& both, bool struck) const {
    NamedValue term{"currentTerm", figure_or_unknown(both.term), std::min(32.0F, pitch - 2)};
    NamedValue vote{"votedFor", vote_name(both, stage_.content), term.size};
    if (box_of(left, term).right() > at_.log_x - 12) term.size = kSmallestText;
    draw_value(left, term, struck);
    draw_value({left.x, left.y + pitch}, vote, struck);
  }

  void draw_disk() const {
    const NodeDisk& disk = inside_.disk;
    Point remark = draw_title(at_.disk, tr("Disk"), c_.ink);
    if (stage_.narrow) remark = {at_.disk.x, remark.y + 28};
    const float rows = disk.commit ? 3 : 2;
    const float pitch = std::min(42.0F, (at_.disk.bottom() - 24 - remark.y) / rows);
    const Point first{at_.disk.x, at_.disk.bottom() - 8 - (rows - 0.5F) * pitch};
    draw_term_and_vote(first, pitch, disk.term_and_vote, false);
    if (disk.commit) {
      const NamedValue commit{tr("commit hint"), std::to_string(*disk.commit), kSmallestText,
                              Font::kPlain};
      draw_value({first.x, first.y + 2 * pitch}, commit);
    }
    draw_stored_log();
    brush_.try_label(remark, disk.remark, disk.faulty ? Type{.color = c_.danger} : quiet(),
                     at_.disk);
  }

  // True if an arrow can point at the entry on the disk.
  bool is_stored(std::uint64_t index) const {
    return index > memory_.log.compacted && inside_.disk.log && index <= inside_.disk.log->last &&
           memory_.log.stretch_at(index) == nullptr;
  }

  void draw_stored_log() const {
    const std::optional<Log>& log = inside_.disk.log;
    const std::uint64_t coming = memory_.lost ? 0 : memory_.log.last,
                        marked = std::max(inside_.machine.waiting, inside_.machine.skipped.index);
    if (!log || std::max(log->last, coming) == 0) {
      return draw_value({at_.log_x + 16, centre_of(disk_row_).y},
                        {"log[]", log ? tr("empty") : "?"});
    }
    if (is_stored(marked)) {
      const Box cell = strip_.place(marked, marked, disk_row_).inset(-6);
      draw_highlight(brush_, {cell.x, cell.y - 30, cell.w, cell.h + 30}, 14);
    }
    strip_.draw_log(*log, disk_row_);
    strip_.draw_indexes(disk_row_.y - 19, std::max(log->last, coming), marked);
    if (coming <= log->last) return;
    const Box slot = strip_.place(log->last + 1, coming, disk_row_);
    draw_missing_entry(brush_, slot);
    brush_.try_label(centre_of(slot), inside_.disk.faulty ? tr("missing") : tr("writing"),
                     quiet(Anchor::kMiddle), slot);
  }

  // Figure 2 keeps commitIndex only in memory. The note stands between the arrows, if it fits.
  void explain_commit_hint() const {
    const Point left{at_.log_x + 8, at_.disk.y + (roomy() ? 31.0F : 19.0F)};
    for (const std::string& note :
         {tr("(the paper: no commit hint)"), tr("(the paper: no hint)")}) {
      if (brush_.try_label(left, note, quiet(), at_.disk) ||
          brush_.try_label({at_.disk.right(), left.y}, note, quiet(Anchor::kEnd), at_.disk))
        return;
    }
  }

  void point_down(float x, float from, const Edge& edge) const {
    if (const Box way{x - 8, at_.disk.y + 8, 16, 16}; brush_.is_free(way))
      brush_.take({.box = way});
    draw_pointer(brush_, {{x, from}, {x, std::max(from + 18, disk_row_.y - 39)}}, edge);
  }

  void draw_memory() const {
    const Box& panel = at_.memory;
    const Point remark = draw_title(panel, memory_.lost ? tr("Memory is lost") : tr("Memory"),
                                    memory_.lost ? c_.danger : c_.ink);
    const bool tall = panel.h >= 150;
    const float line = tall ? remark.y + (panel.h >= 170 && !stage_.narrow ? 40.0F : 32.0F)
                            : centre_of(memory_row_).y;
    if (!memory_.role.empty()) draw_role({panel.x, line});
    if (memory_.term_and_vote) draw_unstored_vote();
    if (!memory_.followers.empty()) draw_followers(remark.x);
    draw_unstored_log();
    if (!memory_.role.empty()) draw_commit(line);
    if (!memory_.votes.empty())
      draw_where_free({tr("votes"), memory_.votes, 28, Font::kPlain}, line);
    if (!memory_.timer.empty())
      draw_where_free({tr("timer"), memory_.timer, 28, Font::kPlain}, line);
    brush_.try_label(remark, memory_.remark, quiet(), panel);
    if (!inside_.disk.log) return strip_.draw_indexes(memory_row_.y - 17, memory_.log.last, 0);
    if (memory_.log.stretches.empty()) return;
    const std::uint64_t first = memory_.log.stretches.front().first, last = memory_.log.last;
    brush_.try_label({centre_of(strip_.place(first, last, {})).x, memory_row_.y - 19},
                     entries_name(first, last), quiet(Anchor::kMiddle), panel.inset(-10));
  }

  void draw_role(Point left) const {
    Type type{28, memory_.lost ? c_.second_ink : c_.ink};
    if (brush_.width(memory_.role, type) > 220) type.size = kSmallestText;
    brush_.label(left, memory_.role, type);
    if (memory_.lost) strike(left, brush_.width(memory_.role, type));
  }

  void draw_unstored_vote() const {
    const Box chip{at_.memory.x - 10, at_.memory.bottom() - 74,
                   std::min(244.0F, at_.log_x - at_.memory.x + 4), 66};
    const bool unfinished = inside_.has_unfinished_vote();
    if (unfinished) brush_.box(chip, 10, c_.paper, {memory_.lost ? c_.danger : accent_, 3, 7, 7});
    draw_term_and_vote({at_.memory.x, chip.y + 19}, 28, *memory_.term_and_vote, memory_.lost);
    if (!unfinished || memory_.lost) return;
    const float x = chip.x + 190;
    draw_pointer(brush_, {{x, chip.bottom() + 3}, {x, at_.disk.y + (roomy() ? 16.0F : 11.0F)}},
                 dotted(accent_, 4, 8));
  }

  void draw_unstored_log() const {
    const Log& log = memory_.log;
    if (!inside_.disk.log) return strip_.draw_log(log, memory_row_);
    strip_.draw_log(log, memory_row_, memory_.lost ? EntryState::kDoomed : EntryState::kUnsynced);
    if (memory_.lost || inside_.disk.faulty) return;
    const auto point_from = [&](std::uint64_t first, std::uint64_t last) {
      point_down(centre_of(strip_.place(first, last, {})).x, memory_row_.bottom() + 6,
                 dotted(accent_, 4, 9));
    };
    if (log.compacted > 0) point_from(1, log.compacted);
    if (!log.stretches.empty()) point_from(log.stretches.front().first, log.last);
  }

  // If the figures are too wide for all followers, those that lag most stay.
  void draw_followers(float after_title) const {
    constexpr float kNames = 152, kRow = 27, kRest = 40;
    std::vector<FollowerIndexes> shown = memory_.followers;
    float column = 0;
    for (const FollowerIndexes& one : shown) {
      column = std::max({column, brush_.width(figure_or_unknown(one.next), kSmallestText),
                         brush_.width(figure_or_unknown(one.match), kSmallestText),
                         brush_.width(name_in(stage_.content, one.node), kSmallestText)});
    }
    const Box& panel = at_.memory;
    const float start = stage_.narrow ? panel.x : std::max(after_title, panel.x + 236);
    const float room = panel.right() - start - kNames, count = real(shown.size());
    column = std::clamp((room - 110) / count, column + 10, column + 40);
    if (column * count > room) {
      while (shown.size() > 1 && column * real(shown.size()) > room - kRest) {
        shown.erase(std::max_element(shown.begin(), shown.end(), [](const auto& a, const auto& b) {
          return a.match < b.match;
        }));
      }
    }
    const std::size_t rest = memory_.followers.size() - shown.size();
    const float width = kNames + column * real(shown.size()) + (rest > 0 ? kRest : 0);
    const Box table{stage_.narrow ? start : panel.right() - width,
                    panel.y + (stage_.narrow ? 73.0F : 8.0F), width, 3 * kRow};
    brush_.take({.box = table});
    const float y = table.y + kRow / 2;
    brush_.text({table.x, y + kRow}, "nextIndex", {kSmallestText, c_.ink, Font::kPlainCode});
    brush_.text({table.x, y + 2 * kRow}, "matchIndex", {kSmallestText, c_.ink, Font::kPlainCode});
    const Type figure{.color = memory_.lost ? c_.second_ink : c_.ink, .anchor = Anchor::kMiddle};
    float x = table.x + kNames + column / 2;
    for (const FollowerIndexes& one : shown) {
      brush_.text({x, y}, name_in(stage_.content, one.node), quiet(Anchor::kMiddle));
      brush_.text({x, y + kRow}, figure_or_unknown(one.next), figure);
      brush_.text({x, y + 2 * kRow}, figure_or_unknown(one.match), figure);
      x += column;
    }
    if (rest > 0) brush_.text({table.right(), y}, "+" + std::to_string(rest), quiet(Anchor::kEnd));
    if (!memory_.lost) return;
    for (const float row : {1.0F, 2.0F})
      strike({table.x + kNames + 8, y + row * kRow}, width - kNames - 16);
  }

  void draw_commit(float line) const {
    NamedValue commit{"commitIndex", figure_or_unknown(memory_.commit), 36};
    const std::uint64_t index = memory_.commit.value_or(0);
    const Point above{strip_.middle(index), centre_of(memory_row_).y};
    const Box free{memory_.term_and_vote ? at_.log_x : at_.memory.x, at_.memory.y, at_.memory.w,
                   at_.memory.h};
    if (is_stored(index) && try_value_at(above, commit, free, memory_.lost)) {
      if (!memory_.lost) point_down(above.x, above.y + 22, {c_.ink, 3.5F});
      return;
    }
    commit.size = 28;
    const bool fits =
        is_stored(index) && try_value({above.x - 24, above.y}, commit, at_.memory, memory_.lost);
    if (!fits) return draw_where_free(commit, line);
    if (!memory_.lost) point_down(above.x, above.y + 20, {c_.ink, 3.5F});
  }

  void draw_where_free(const NamedValue& one, float line) const {
    constexpr float kStep = 24;
    const Box& panel = at_.memory;
    for (const float y : {line, centre_of(memory_row_).y, panel.y + (roomy() ? 31.0F : 24.0F)}) {
      // In the title's line it begins at the right, so that the remark keeps its place.
      const bool at_title = y < line;
      if (!at_title && try_value({at_.log_x, y}, one, panel, memory_.lost)) return;
      for (int step = 0; kStep * real(step) < panel.w; ++step) {
        const float x =
            at_title ? panel.right() - kStep * real(step) : panel.x + kStep * real(step);
        if (try_value({x, y}, one, panel, memory_.lost)) return;
      }
    }
  }

  void draw_machine() const {
    const StateMachine& machine = inside_.machine;
    const Box& panel = at_.machine;
    draw_title(panel, tr("State machine"), c_.ink);
    const std::uint64_t applied = machine.applied.value_or(0);
    bool points = applied > 0 && (is_stored(applied) || (memory_.lost && inside_.disk.log &&
                                                         applied <= inside_.disk.log->last));
    // A wide store may leave no room below the entry.
    const Box beside_entry = store_place(strip_.middle(applied));
    if (!stage_.narrow && beside_entry.x > at_.log_x &&
        beside_entry.x < strip_.middle(applied) + 70)
      points = false;
    // The lines about a skipped repeat need the room beside the store.
    if (!stage_.narrow && machine.skipped.index > 0) points = false;
    const float x = points ? strip_.middle(applied) : panel.right() - 50;
    const Box store = store_place(x);
    draw_store(store);
    if (machine.said_to_be_on_disk) {
      const float y = panel.bottom() - (roomy() ? 26.0F : 21.0F);
      brush_.try_label({panel.x, y - 28}, tr("on disk, too"), quiet(), panel);
      brush_.try_label({panel.x, y}, tr("(the paper: in memory)"), quiet(), panel);
    }
    const NamedValue figure{"lastApplied", figure_or_unknown(machine.applied), 36};
    const Point at{x, panel.y + 34};
    if (!try_value_at(at, figure, panel.inset(-12), false)) {
      brush_.label(at, figure.value, {figure.size, c_.ink, Font::kStrong, Anchor::kMiddle});
      const Type name{kSmallestText, c_.ink, Font::kPlainCode};
      const Point beside{x + brush_.width(figure.value, figure.size) / 2 + kAfterName, at.y};
      const bool below =
          !stage_.narrow && brush_.try_label({std::max(at_.log_x - 12, x - 100), at.y + 34},
                                             figure.name, name, panel);
      if (!below) brush_.try_label(beside, figure.name, name, panel.inset(-16));
    }
    if (points) draw_pointer(brush_, {{x, at.y - 21}, {x, disk_row_.bottom() + 4}}, {c_.ink, 3.5F});
    if (is_stored(machine.waiting)) draw_waiting(store);
    if (machine.skipped.index > 0) draw_skipped(store);
  }

  // The two lines stand beside the store, as far as they fit.
  void draw_skipped(const Box& store) const {
    const SkippedRepeat& skipped = inside_.machine.skipped;
    const Box& panel = at_.machine;
    const float x = store.right() + 20;
    const Type type{kSmallestText, c_.ink};
    const Box patch{x - 8, panel.bottom() - 44, brush_.width(skipped.verdict(), type) + 16, 34};
    if (!is_inside(patch, panel) || !brush_.is_free(patch)) return;
    draw_highlight(brush_, patch, 10);
    brush_.label({x, centre_of(patch).y}, skipped.verdict(), type);
    brush_.try_label({x, patch.y - 20}, tr("skipped"), quiet(), panel);
  }

  float store_size() const {
    const std::vector<StoreLine>& lines = inside_.machine.store;
    const auto is_short = [](const StoreLine& line) { return line.text.size() <= 6; };
    return roomy() && lines.size() <= 2 && std::all_of(lines.begin(), lines.end(), is_short)
               ? 34
               : kSmallestText;
  }

  // The store stands at the start of the log, unless lastApplied needs that place.
  Box store_place(float applied_x) const {
    const std::vector<StoreLine>& lines = inside_.machine.store;
    float column = 0;
    for (const StoreLine& line : lines)
      column = std::max(column, brush_.width(line.text, store_size(), Font::kCode) + 22);
    const float width = std::max(140.0F, column * real((lines.size() + 1) / 2) + 10);
    const Box& panel = at_.machine;
    if (stage_.narrow) return {panel.right() - width, panel.y + 58, width, panel.h - 66};
    const bool at_start = applied_x - 106 > at_.log_x + width;
    const float after = std::min(applied_x + (inside_.machine.waiting > 0 ? 320.0F : 130.0F),
                                 panel.right() - width);
    return {at_start ? at_.log_x : after, panel.y + 12, width, panel.h - 24};
  }

  void draw_store(const Box& box) const {
    const scene::PartScope part(brush_.list(), scene::PartKind::kStore);
    const std::vector<StoreLine>& lines = inside_.machine.store;
    brush_.box(box, 10, c_.paper, {c_.line, 2});
    brush_.take({.box = box});
    const Box inner = box.inset(5);
    const float w = inner.w / real((lines.size() + 1) / 2),
                h = lines.size() > 1 ? inner.h / 2 : inner.h;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const StoreLine& line = lines[i];
      const Point at{inner.x + (real(i / 2) + 0.5F) * w, inner.y + (real(i % 2) + 0.5F) * h};
      const Type type = line.is_value ? Type{store_size(), c_.ink, Font::kCode, Anchor::kMiddle}
                                      : quiet(Anchor::kMiddle);
      const Box patch =
          box_around(at, brush_.width(line.text, type) + 18, std::min(h, type.size + 10));
      if (line.outdated) draw_highlight(brush_, patch, 10);
      if (line.unsynced) brush_.box(patch, 10, {}, {accent_, 2, 6, 6});
      brush_.text(at, line.text, type);
    }
  }

  void draw_waiting(const Box& store) const {
    float y = store.y + 0.76F * store.h;
    const Box& panel = at_.machine;
    const float x = strip_.middle(inside_.machine.waiting);
    const float end = x > store.x ? store.right() + 8 : store.x - 8;
    const auto is_clear = [&](Point a, Point b) {
      return brush_.is_free({std::min(a.x, b.x) - 2, a.y - 2,
                             std::max(a.x, b.x) - std::min(a.x, b.x) + 4, b.y - a.y + 4});
    };
    const Point start{x, disk_row_.bottom() + 9};
    std::vector<Point> way{start, {x, panel.y + 14}};
    if (x > store.x - 30 && x < store.right() + 30) {
      if (is_clear(start, {x, store.y - 4})) way.back().y = store.y - 2;
    } else if (is_clear(start, {x, y})) {
      if (!is_clear({x, y}, {end, y})) y = panel.bottom() - 14;
      way = {start, {x, y}, {end, y}};
    }
    draw_pointer(brush_, way, dotted(accent_, 4, 9));
    const std::string text = tr("waits to be applied");
    for (const float left : {x + 18, x - 158}) {
      const TextBlock block(brush_, text, 124, kSmallestText, Font::kStrong);
      const Box box{left, panel.y + 8, block.width(), block.height()};
      if (!is_inside(box, panel.inset(-12)) || !brush_.is_free(box.inset(-4))) continue;
      block.draw(brush_, {box.x, box.y}, c_.ink);
      return brush_.take({.box = box});
    }
  }

  const Stage& stage_;
  const Brush& brush_;
  const Palette& c_;
  const NodeCloseUp& inside_;
  const NodeMemory& memory_;
  InsidePanels at_;
  LogStrip strip_;
  Color accent_;
  Box memory_row_, disk_row_;  // only their heights count
};

}  // namespace

std::string SkippedRepeat::verdict() const {
  return first == 0 ? tr("entry {1} repeats a request", index)
                    : tr("entry {1} repeats entry {2}", index, first);
}

std::string entries_name(std::uint64_t first, std::uint64_t last) {
  return first == last ? tr("entry {1}", last) : tr("entries {1}–{2}", first, last);
}

std::string name_in(const Content& content, NodeId node) {
  const Node* found = content.node(node);
  return found == nullptr ? words::names({node}) : found->name;
}

std::string vote_name(const TermAndVote& both, const Content& content) {
  if (!both.vote) return "?";
  return *both.vote == raft::kNoNode ? tr("none") : name_in(content, *both.vote);
}

float least_height(const NodeCloseUp& inside, bool narrow) {
  return least_panels(inside, narrow).all();
}

void draw_on(const Stage& stage, const NodeCloseUp& inside) { InsidePainter(stage, inside).draw(); }

}  // namespace picture
