#include "app/pictures/signs/columns.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/signs/kept_entries.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kNarrow = 48, kWidestTerm = 84, kStack = 14, kEndlessRoom = 1e6F;
constexpr float kRoomyCell = 107, kRoomyPad = 28, kRoomyGap = 10, kTightGap = 6;
// No picture has room for more columns than these.
constexpr std::uint64_t kMostSingle = 40;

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
  float least = 0, pad = 16, gap = kTightGap;
  bool bare_terms = false;  // an empty entry reads "2", and not "term 2"
};

std::string Column::heading() const {
  return is_fold() ? std::to_string(first) + "–" + std::to_string(last) : std::to_string(first);
}

std::pair<float, float> Columns::span(std::uint64_t first, std::uint64_t last) const {
  const auto edge = [this](std::uint64_t index, std::uint64_t after) {
    const Column& column = *std::partition_point(
        all.begin(), all.end() - 1, [index](const Column& one) { return one.last < index; });
    return column.x +
           column.w * real(index + after - column.first) / real(column.last - column.first + 1);
  };
  return {edge(first, 0), edge(last, 1)};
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
  only_terms_ = !look.compact && lacks_commands && !has_commands;
  const float figure = digits_in(highest.value) * digit_;
  narrow_ = std::max(kNarrow, figure + 10);
  term_ = ruler.width(words::tr("term {1}", ""), kSmallestText, Font::kPlain) + figure;
  if (compacted_ > 0) snapshot_ = ruler.width(words::tr("snapshot"), kSmallestText) + 20;
}

ColumnChoice::Texts ColumnChoice::texts_at(std::uint64_t index) const {
  for (const Texts& known : measured_) {
    if (known.index == index) return known;
  }
  Texts texts{index};
  const std::string* before = nullptr;
  for (const Node& node : content_.nodes) {
    if (!node.log) continue;
    const auto found = node.log->commands.find(index);
    if (found == node.log->commands.end() || (before != nullptr && *before == found->second))
      continue;
    before = &found->second;
    if (before->empty()) texts.term = term_;
    texts.command = std::max(texts.command, ruler_.width(*before, look_.text_size, Font::kCode));
  }
  return measured_.emplace_back(texts);
}

Column ColumnChoice::sized(Column column, const Spacing& spacing) const {
  const bool folds = column.is_fold();
  const float heading = digits_in(column.last) + (folds ? digits_in(column.first) + 0.8F : 0);
  column.w = std::max(narrow_ + (folds ? kStack : 0), std::ceil(heading * digit_) + 4);
  if (folds && column.first == 1 && column.last <= compacted_)
    column.w = std::max(column.w, snapshot_);
  if (column.last <= shortest_snapshot_)
    column.w = std::max(column.w, std::ceil(snapshot_ / real(shortest_snapshot_)));
  if (!column.wide) return column;
  Texts texts = only_terms_ ? Texts{} : texts_at(column.first);
  if (spacing.bare_terms && !std::binary_search(spoken_.begin(), spoken_.end(), column.first))
    texts.term = 0;
  // Where room is short, a command of more than five letters gets the smallest text.
  if (spacing.pad < kRoomyPad && texts.command > 3.3F * look_.text_size)
    texts.command *= kSmallestText / look_.text_size;
  column.wide = texts.command > 0 || texts.term > 0;
  // A second digit needs more room in the heading.
  if (column.wide && spacing.least > 0 && column.first > 9) column.w = std::max(column.w, 100.0F);
  if (column.wide || only_terms_ || spacing.pad == kRoomyPad)
    column.w = std::max({column.w, spacing.least, std::ceil(texts.command) + spacing.pad,
                         std::floor(texts.term) + 12});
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
  // A snapshot needs a fold of its own, or it would have no room for its word.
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

Columns ColumnChoice::fit(float room) const {
  if (last_ == 0) return {};
  // In a cell of this width, "entry 8" fits above it.
  const Spacing headed{92, 16, 8}, tight;
  if (real(last_) * kNarrow <= room && whole_width() <= room) {
    Spacing roomy{kRoomyCell, kRoomyPad, kRoomyGap};
    if (only_terms_) roomy = {term_cell_width(last_, room)};
    if (look_.compact) roomy = {.pad = 18};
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
  if (needs.last > kMostSingle) return kEndlessRoom;
  if (needs.shows_only_terms())
    return real(needs.last) * (term_cell_width(needs.last, room) + kTightGap) - kTightGap;
  float width = real(needs.last) * (kRoomyCell + kRoomyGap) - kRoomyGap;
  for (const auto& one : needs.commands)
    width += std::max(0.0F,
                      std::ceil(ruler.width(one.second, 28, Font::kCode)) + kRoomyPad - kRoomyCell);
  return width;
}

}  // namespace picture
