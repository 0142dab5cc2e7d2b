#include "app/pictures/signs/columns.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <utility>

#include "app/pictures/signs/kept_entries.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kNarrow = 48, kWidestTerm = 84, kStack = 14, kEndlessRoom = 1e6F;
constexpr float kRoomyCell = 107, kRoomyPad = 28, kRoomyGap = 10, kTightGap = 6, kTightPad = 10;

float digits_in(std::uint64_t number) { return number < 10 ? 1 : 1 + digits_in(number / 10); }

float term_cell_width(std::uint64_t count, float room) {
  constexpr float kLeftToLane = 180;
  return std::clamp(std::floor((room - kLeftToLane) / real(count)) - kTightGap, kNarrow,
                    kWidestTerm);
}

float total_width(const std::vector<Column>& columns, float gap) {
  float sum = -gap;
  for (const Column& column : columns) sum += column.w + gap;
  return sum;
}

// Returns how many stripes a log has in the fold at most, up to a few.
std::ptrdiff_t most_stripes(const Content& content, const Column& fold) {
  constexpr std::ptrdiff_t kFew = 4;
  std::ptrdiff_t most = 0;
  for (const Node& node : content.nodes) {
    if (!node.log) continue;
    const Stretch* oldest = node.log->stretch_at(std::max(fold.first, node.log->compacted + 1));
    const Stretch* newest = node.log->stretch_at(std::min(fold.last, node.log->last));
    if (oldest == nullptr || newest == nullptr) continue;
    const std::uint64_t commit = node.commit.value_or(0);
    const Stretch* posted = fold.has(commit) ? node.log->stretch_at(commit) : nullptr;
    const bool is_split = posted != nullptr && commit < std::min(posted->last, fold.last);
    most = std::max(most, newest - oldest + (is_split ? 2 : 1));
  }
  return std::min(most, kFew);
}

Columns lined_up(std::vector<Column> columns, float gap) {
  float x = 0;
  for (Column& column : columns) {
    column.x = x;
    x += column.w + gap;
  }
  return {std::move(columns), gap};
}

}  // namespace

struct ColumnChoice::Spacing {
  float least = 0, pad = kTightPad, gap = kTightGap;
  bool bare_terms = false;  // an empty entry shows only its term
  float widest_command = kEndlessRoom;
};

std::string Column::heading() const {
  return is_fold() ? std::to_string(first) + "–" + std::to_string(last) : std::to_string(first);
}

std::pair<float, float> Columns::span(std::uint64_t first, std::uint64_t last) const {
  const auto edge = [this](std::uint64_t index, std::uint64_t after) {
    const Column& column = *std::partition_point(
        all.begin(), all.end() - 1, [index](const Column& one) { return one.last < index; });
    const std::uint64_t before = index + after - column.first,
                        count = column.last - column.first + 1;
    const float kept = before == 0 || before == count ? 0 : std::min(rim, column.w / 3);
    return column.x + kept + (column.w - 2 * kept) * real(before) / real(count);
  };
  return {edge(first, 0), edge(last, 1)};
}

std::vector<Stripe> Columns::stripes(const Log& log, const Column& fold, float least,
                                     std::uint64_t commit) const {
  std::vector<Stripe> found;
  for (Stretch part : log.stretches) {
    part.first = std::max(part.first, fold.first);
    part.last = std::min(part.last, fold.last);
    // A committed entry may not be stored yet, so its stretch may go on.
    if (part.first <= commit && commit < part.last)
      found.push_back({{std::exchange(part.first, commit + 1), commit, part.term, part.state}});
    if (part.first <= part.last) found.push_back({part});
  }
  if (found.empty()) return found;
  const std::uint64_t first = found.front().entries.first, last = found.back().entries.last;
  auto [x, end] = span(first, last);
  // A log that ends inside the fold may reach further than its share, but not the fold's end.
  if (last < fold.last)
    end = std::max(end, std::min(x + least * real(found.size()), fold.x + fold.w - least / 3));
  // Likewise, they may take room from a compacted part before them.
  if (first > fold.first)
    x = std::min(x, std::max(end - least * real(found.size()), fold.x + least / 3));
  // What is committed stays apart from what is not.
  const auto may_join = [commit](const Stripe& one, const Stripe& next) {
    return one.entries.last != commit && (one.entries.state == EntryState::kCommitted) ==
                                             (next.entries.state == EntryState::kCommitted);
  };
  while (least * real(found.size()) > end - x + 0.01F) {
    const auto pair = std::adjacent_find(found.begin(), found.end(), may_join);
    if (pair == found.end()) break;
    const Stretch older = pair[0].entries, next = pair[1].entries;
    pair[1].entries = {older.first, next.last, older.term == next.term ? next.term : Term{},
                       older.state == next.state ? next.state : EntryState::kUntold};
    found.erase(pair);
  }
  least = std::min(least, (end - x) / real(found.size()));
  const float each = (end - x - least * real(found.size())) / real(last - first + 1);
  for (Stripe& stripe : found) {
    stripe.x = x;
    stripe.w = least + each * real(stripe.entries.last - stripe.entries.first + 1);
    x += stripe.w;
  }
  return found;
}

std::string skipped_heading(const Content& content, const Column& column) {
  const auto skips = [&column](const Node& node) {
    return node.log && node.log->has_skipped(column.first);
  };
  return !column.is_fold() && std::any_of(content.nodes.begin(), content.nodes.end(), skips)
             ? words::tr("{1} skipped", column.first)
             : "";
}

ColumnChoice::ColumnChoice(const Ruler& ruler, const Content& content, Look look)
    : ruler_(ruler),
      content_(content),
      look_(look),
      last_(last_index_of(content)),
      spoken_(spoken_entries(content)),
      gone_(last_),
      digit_(ruler.width("0", kSmallestText)) {
  measured_.reserve(kMostSingle);
  Term highest{};
  bool has_commands = false, lacks_commands = false;
  for (const Node& node : content.nodes) {
    if (!node.log) continue;
    const Log& log = *node.log;
    gone_ = std::min(gone_, log.compacted);
    compacted_ = std::max(compacted_, log.compacted);
    if (log.compacted > 0 && (shortest_snapshot_ == 0 || log.compacted < shortest_snapshot_))
      shortest_snapshot_ = log.compacted;
    for (const Stretch& stretch : log.stretches) highest = std::max(highest, stretch.term);
    lacks_commands = lacks_commands || log.compacted + log.commands.size() < log.last;
    for (const auto& one : log.commands) has_commands = has_commands || !one.second.empty();
  }
  only_terms_ = !look.compact && !look.desk && lacks_commands && !has_commands;
  const float figure = digits_in(highest.value) * digit_;
  narrow_ = std::max(kNarrow, figure + 10);
  before_command_ = term_part_width(highest);
  term_ = before_command_ + ruler.width(words::tr("no-op"), kSmallestText, Font::kPlain);
  if (compacted_ > 0)
    snapshot_ = ruler.width(words::tr("compacted"), kSmallestText, Font::kPlain) + 20;
}

ColumnChoice::Texts ColumnChoice::texts_at(std::uint64_t index) const {
  for (const Texts& known : measured_) {
    if (known.index == index) return known;
  }
  Texts texts{index};
  const std::string* before = nullptr;
  const auto measure = [&](const std::string* command) {
    if (command == nullptr || (before != nullptr && *before == *command)) return;
    before = command;
    if (command->empty()) texts.term = term_;
    texts.command = std::max(texts.command, ruler_.width(*command, look_.text_size, Font::kCode));
  };
  for (const Node& node : content_.nodes) {
    if (!node.log) continue;
    measure(node.log->command_at(index));
    for (const FormerEntry& entry : node.log->former)
      measure(entry.index == index ? &entry.command : nullptr);
  }
  if (const std::string heading = skipped_heading(content_, {index, index}); !heading.empty()) {
    texts.heading = ruler_.width(heading, kSmallestText, Font::kPlain);
    texts.command += ruler_.width("()", look_.text_size, Font::kCode);
  }
  return measured_.emplace_back(texts);
}

Column ColumnChoice::sized(Column column, const Spacing& spacing) const {
  const bool folds = column.is_fold();
  const float heading = digits_in(column.last) + (folds ? digits_in(column.first) + 0.8F : 0);
  column.w = std::max(narrow_ + (folds ? kStack : 0), std::ceil(heading * digit_) + 4);
  // A desk is short of room, so each column of a snapshot brings only its share of the width.
  const bool shares = look_.desk && column.last < shortest_snapshot_;
  if (folds && column.first == 1 && column.last <= compacted_ && !shares)
    column.w = std::max(column.w, snapshot_);
  if (column.last <= shortest_snapshot_) {
    const float count = look_.desk ? real(column.last - column.first + 1) : 1;
    column.w = std::max(column.w, std::ceil(snapshot_ * count / real(shortest_snapshot_)));
  }
  if (folds) {
    const float stripes = real(most_stripes(content_, column)) * (before_command_ + 5) + 12;
    column.w = std::max(column.w, std::min(stripes, spacing.widest_command));
  }
  if (!column.wide) return column;
  Texts texts = only_terms_ ? Texts{} : texts_at(column.first);
  if (spacing.bare_terms && !std::binary_search(spoken_.begin(), spoken_.end(), column.first))
    texts.term = 0;
  // Where room is short, a command of more than five letters gets the smallest text. At last, all
  // do.
  if (spacing.pad == kTightPad ||
      (spacing.pad < kRoomyPad && texts.command > 3.3F * look_.text_size))
    texts.command *= kSmallestText / look_.text_size;
  column.wide = texts.command > 0 || texts.term > 0;
  if (texts.command > 0)
    texts.command = before_command_ + std::min(texts.command, spacing.widest_command);
  // A second digit needs more room in the heading.
  if (column.wide && spacing.least > 0 && column.first > 9) column.w = std::max(column.w, 100.0F);
  if (column.wide || only_terms_ || spacing.pad == kRoomyPad)
    column.w = std::max({column.w, spacing.least, std::ceil(texts.command) + spacing.pad,
                         std::floor(texts.term) + 12, texts.heading + 4});
  return column;
}

ColumnChoice::Plan ColumnChoice::all_folded(const Spacing& spacing) const {
  return last_ == 0 ? Plan{} : Plan{sized({1, last_}, spacing)};
}

ColumnChoice::Plan ColumnChoice::all_single(const Spacing& spacing) const {
  Plan plan;
  plan.reserve(static_cast<std::size_t>(last_));
  for (std::uint64_t index = 1; index <= last_; ++index)
    plan.push_back(sized({index, index, true}, spacing));
  return plan;
}

bool ColumnChoice::unfold(Plan& plan, const Column& part, const Spacing& spacing,
                          float room) const {
  const auto fold = std::find_if(plan.begin(), plan.end(),
                                 [&](const Column& one) { return one.last >= part.last; });
  if (fold->wide) return true;
  Plan pieces;
  pieces.reserve(3);
  if (fold->first < part.first) pieces.push_back(sized({fold->first, part.first - 1}, spacing));
  pieces.push_back(sized({std::max(fold->first, part.first), part.last, part.wide}, spacing));
  if (part.last < fold->last) pieces.push_back(sized({part.last + 1, fold->last}, spacing));
  if (total_width(plan, spacing.gap) - fold->w + total_width(pieces, spacing.gap) > room)
    return false;
  plan.insert(plan.erase(fold), pieces.begin(), pieces.end());
  return true;
}

float ColumnChoice::width_with(const std::vector<std::uint64_t>& entries) const {
  Plan plan = all_folded({});
  for (const std::uint64_t index : entries) unfold(plan, {index, index, true}, {}, kEndlessRoom);
  return total_width(plan, kTightGap);
}

float ColumnChoice::whole_width() const {
  return last_ > kMostSingle ? kEndlessRoom
                             : total_width(all_single({.bare_terms = true}), kTightGap);
}

// Returns false if one of the spoken or helpful entries has found no room.
bool ColumnChoice::add_needed(Plan& plan, const Spacing& spacing, float room) const {
  bool all = true;
  const auto add = [&](const Column& part) { all = unfold(plan, part, spacing, room) && all; };
  for (const std::uint64_t index : spoken_)
    unfold(plan, {index, index, true}, spacing, kEndlessRoom);
  // A phone or a pane cannot split. There the highlights come first, if need be without commands.
  if (total_width(plan, spacing.gap) > room) {
    plan = all_folded(spacing);
    for (const Highlight& one : content_.highlights) {
      for (const bool wide : {false, true}) add({one.last, one.last, wide});
    }
    for (const std::uint64_t index : spoken_) add({index, index, true});
  }
  // The compacted part needs a fold of its own, or it would have no room for its word.
  if (compacted_ > 0) add({1, compacted_});
  for (const std::uint64_t index : helpful_entries(content_)) {
    if (index > gone_) add({index, index, true});
  }
  for (const Node& node : content_.nodes) {
    if (node.log && node.log->compacted > 0) add({1, node.log->compacted});
  }
  return all;
}

void ColumnChoice::add_others(Plan& plan, const Spacing& spacing, float room) const {
  for (std::uint64_t index = last_; index > gone_ && last_ - index < kMostSingle; --index) {
    if (!unfold(plan, {index, index, true}, spacing, room)) return;
  }
}

// A fold of unlike entries takes the spare room for its stripes, and a snapshot for its values.
void ColumnChoice::widen_mixed_folds(Plan& plan, float spare) const {
  constexpr float kMostAdded = 200;
  for (Column& column : plan) {
    const auto is_mixed = [&column](const Node& node) {
      if (!node.log || node.log->last < column.first) return false;
      const Stretch* first = node.log->stretch_at(column.first);
      return first == nullptr || first->last < column.last;
    };
    if (!column.is_fold() || std::none_of(content_.nodes.begin(), content_.nodes.end(), is_mixed))
      continue;
    column.w += std::min(spare, kMostAdded);
    spare -= std::min(spare, kMostAdded);
  }
}

ColumnChoice::Plan ColumnChoice::newest_at_desk(const Spacing& spacing, float room) const {
  constexpr std::uint64_t kLongestConflict = 24;
  Plan plan = all_folded(spacing);
  if (last_ > gone_) {
    for (const bool wide : {false, true}) unfold(plan, {last_, last_, wide}, spacing, room);
  }
  add_needed(plan, spacing, room);
  // Entries in conflict rather show only their terms than fold.
  const std::uint64_t conflict = first_conflict_of(content_);
  if (conflict > 0 && last_ - conflict < kLongestConflict) {
    Plan single = plan;
    for (std::uint64_t index = conflict; index <= last_; ++index)
      unfold(single, {index, index}, spacing, kEndlessRoom);
    if (total_width(single, spacing.gap) <= room) plan = std::move(single);
  }
  std::uint64_t index = newest_held(content_, last_);
  for (std::uint64_t count = 0; index > 0 && count < kEnoughAtDesk; ++count) {
    const bool fits = unfold(plan, {index, index, true}, spacing, room);
    if (!fits && (conflict == 0 || index < conflict)) break;
    index = newest_held(content_, index - 1);
  }
  return plan;
}

ColumnChoice::Plan ColumnChoice::newest_with_terms_first(const Spacing& spacing, float room) const {
  Plan plan = all_folded(spacing);
  const auto unfold_newest = [&](std::uint64_t most, bool wide) {
    std::uint64_t index = newest_held(content_, last_);
    for (; index > 0 && most > 0 && unfold(plan, {index, index, wide}, spacing, room); --most)
      index = newest_held(content_, index - 1);
  };
  unfold_newest(1, false);
  for (const std::uint64_t index : spoken_) {
    for (const bool wide : {false, true}) unfold(plan, {index, index, wide}, spacing, room);
  }
  for (const Node& node : content_.nodes) {
    if (node.log && node.log->compacted > 0) unfold(plan, {1, node.log->compacted}, spacing, room);
  }
  for (const std::uint64_t index : helpful_entries(content_)) {
    if (newest_held(content_, index) == index) unfold(plan, {index, index}, spacing, room);
  }
  unfold_newest(1, true);
  // The last fold may be wider than all the entries in it.
  Plan whole = plan;
  for (std::uint64_t index = newest_held(content_, last_); index > 0 && last_ <= kMostSingle;
       index = newest_held(content_, index - 1))
    unfold(whole, {index, index}, spacing, kEndlessRoom);
  if (total_width(whole, spacing.gap) <= room) plan = std::move(whole);
  unfold_newest(kMostSingle, false);
  unfold_newest(kEnoughAtDesk, true);
  return plan;
}

ColumnChoice::Plan ColumnChoice::scrolled_at_desk(const Spacing& spacing, float room) const {
  const std::uint64_t first = std::min(look_.first, last_);
  Plan plan = all_folded(spacing);
  unfold(plan, {first, first}, spacing, kEndlessRoom);
  unfold(plan, {first, first, true}, spacing, room);
  if (gone_ > 0 && gone_ < first) unfold(plan, {1, gone_}, spacing, room);
  for (std::uint64_t index = first + 1; index <= last_ && index - first < kMostSingle; ++index) {
    if (!unfold(plan, {index, index, true}, spacing, room)) break;
  }
  return plan;
}

Columns ColumnChoice::fit_at_desk(float room) const {
  constexpr float kWidestCommand = 200, kRoomForNote = 280, kRim = 36;
  const Spacing tight{
      .pad = 16, .gap = kRoomyGap, .widest_command = std::min(kWidestCommand, 0.4F * room)};
  Plan plan = look_.first != 0    ? scrolled_at_desk(tight, room)
              : look_.terms_first ? newest_with_terms_first(tight, room)
                                  : newest_at_desk(tight, room);
  // A few cells get wider, in steps, so that they do not move with each new entry.
  for (const Spacing& roomy : {Spacing{124, 20, kRoomyGap, false, 2 * kWidestCommand},
                               Spacing{100, 16, kRoomyGap, false, kWidestCommand}}) {
    Plan wider = plan;
    for (Column& column : wider) column.w = std::max(column.w, sized(column, roomy).w);
    if (total_width(wider, kRoomyGap) > room - kRoomForNote) continue;
    plan = std::move(wider);
    break;
  }
  const float spare = room - total_width(plan, kRoomyGap);
  if (spare > 0) widen_mixed_folds(plan, std::max(spare / 3, spare - kRoomForNote));
  if (spare < 0) {
    const float gaps = kRoomyGap * real(plan.size() - 1);
    const float share = std::max(0.0F, room - gaps) / (room - spare - gaps);
    for (Column& column : plan) column.w *= share;
  }
  Columns columns = lined_up(std::move(plan), kRoomyGap);
  columns.rim = kRim;
  return columns;
}

Columns ColumnChoice::fit(float room) const {
  if (last_ == 0) return {};
  if (look_.desk) return fit_at_desk(room);
  // In a cell of this width, "entry 8" fits above it.
  const Spacing headed{92, 16, 8}, tight;
  if (real(last_) * kNarrow <= room && whole_width() <= room) {
    Spacing roomy{kRoomyCell, kRoomyPad, kRoomyGap};
    if (only_terms_) roomy = {term_cell_width(last_, room)};
    if (look_.compact) roomy = {.pad = 16};
    for (const Spacing& spacing : {roomy, headed, tight, Spacing{.bare_terms = true}}) {
      if (look_.compact && spacing.least > 0) continue;
      Plan plan = all_single(spacing);
      if (total_width(plan, spacing.gap) <= room) return lined_up(std::move(plan), spacing.gap);
    }
  }
  Spacing spacing = headed;
  Plan plan = all_folded(spacing);
  if (look_.compact || only_terms_ || !add_needed(plan, spacing, room)) {
    spacing = tight;
    plan = all_folded(spacing);
    add_needed(plan, spacing, room);
  }
  add_others(plan, spacing, room);
  const float spare = room - total_width(plan, spacing.gap);
  if (spare > 0) widen_mixed_folds(plan, spare);
  if (spare < 0) plan.front().w = std::max(8.0F, plan.front().w + spare);
  return lined_up(std::move(plan), spacing.gap);
}

float wanted_logs_width(const Ruler& ruler, const Needs& needs, float room) {
  if (needs.last > ColumnChoice::kMostSingle) return kEndlessRoom;
  if (needs.shows_only_terms())
    return real(needs.last) * (term_cell_width(needs.last, room) + kTightGap) - kTightGap;
  float width = real(needs.last) * (kRoomyCell + kRoomyGap) - kRoomyGap;
  const float part = term_part_width(needs.highest_term);
  const float no_op =
      std::floor(part + ruler.width(words::tr("no-op"), kSmallestText, Font::kPlain)) + 12;
  for (const auto& one : needs.commands) {
    const float cell = std::ceil(part + ruler.width(one.second, 28, Font::kCode)) + kRoomyPad;
    width += std::max(0.0F, (one.second.empty() ? no_op : cell) - kRoomyCell);
  }
  return width;
}

}  // namespace picture
