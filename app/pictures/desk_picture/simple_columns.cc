#include "app/pictures/desk_picture/simple_columns.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/fact_words/labels.h"

namespace scene {
namespace {

constexpr float kTermCard = 26;  // the width of a card that shows only its term
constexpr float kLeastBlock = 56;
// Further cards of entries on which no logs conflict would only cost time to draw.
constexpr std::size_t kEnoughCards = 10;

using Columns = std::vector<SimpleColumn>;

// True if all logs that have an entry at this index have the same term there.
bool same_term(const sim::ClusterView& view, std::uint64_t index) {
  raft::Term term;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log == nullptr || index > node.last.value || index < node.first.value) continue;
    const raft::Term here = term_at(node, index);
    if (term.value != 0 && here != term) return false;
    term = here;
  }
  return true;
}

float total_width(const Columns& columns) {
  float sum = 0;
  for (const SimpleColumn& column : columns) sum += column.w;
  return sum;
}

bool some_log_has(const sim::ClusterView& view, std::uint64_t first, std::uint64_t last) {
  return std::any_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& node) {
    return node.log != nullptr &&
           std::max(first, node.first.value) <= std::min(last, node.last.value);
  });
}

// Folds the entries up to `end` into blocks that fit the room. As far as possible, a block ends
// where a snapshot, a log or a term ends.
Columns folded_blocks(const sim::ClusterView& view, std::uint64_t end, float room) {
  if (end == 0) return {};
  const auto most = static_cast<std::size_t>(std::clamp(room / kLeastBlock, 1.0F, 5.0F));
  std::vector<std::uint64_t> ends = {end};
  const auto cut_after = [&](std::uint64_t index) {
    const auto place = std::lower_bound(ends.begin(), ends.end(), index);
    if (index > 0 && index < end && ends.size() < most && *place != index)
      ends.insert(place, index);
  };
  for (const sim::NodeView& node : view.nodes) cut_after(node.first.value - 1);
  for (const sim::NodeView& node : view.nodes) cut_after(node.last.value);
  // Terms never decrease along a log, so a binary search finds where each one starts.
  const sim::NodeView& longest = *longest_log(view);
  for (std::uint64_t last = std::min(end, longest.last.value);
       last >= longest.first.value && ends.size() < most;) {
    const raft::Term term = term_at(longest, last);
    std::uint64_t low = longest.first.value - 1;  // the term starts in (low, last]
    if (term_at(longest, low + 1) == term) break;
    while (last - low > 1) {
      const std::uint64_t mid = low + (last - low) / 2;
      (term_at(longest, mid) < term ? low : last) = mid;
    }
    cut_after(last = low);
  }
  constexpr float kLabelledSnapshot = 210;
  Columns blocks;
  for (const std::uint64_t last : ends) {
    const std::uint64_t first = blocks.empty() ? 1 : blocks.back().last + 1;
    const float w =
        std::clamp(20 * std::sqrt(static_cast<float>(last - first + 1)), kLeastBlock, 160.0F);
    blocks.push_back(
        {first, last, true, 0, some_log_has(view, first, last) ? w : kLabelledSnapshot});
  }
  // The wide blocks give up the room that is missing.
  const float least = std::min(kLeastBlock, room),
              all_least = least * static_cast<float>(blocks.size());
  const float share =
      std::min(1.0F, (room - all_least) / std::max(1.0F, total_width(blocks) - all_least));
  for (SimpleColumn& block : blocks) block.w = std::floor(least + (block.w - least) * share);
  return blocks;
}

// Returns the room that the cards must leave for the entries up to `end`.
float room_for_blocks(const sim::ClusterView& view, std::uint64_t end, float width) {
  if (end == 0) return 0;
  // A snapshot gives up its long label before an entry gives up its card.
  if (!some_log_has(view, 1, end)) return std::min(0.3F * width, 1.3F * kLeastBlock);
  const bool plain = std::all_of(view.nodes.begin(), view.nodes.end(), [end](const auto& node) {
    return node.first.value == 1 && node.last.value >= end;
  });
  return std::min(0.3F * width, (plain && end < 100 ? 1.0F : 3.0F) * kLeastBlock);
}

// Returns a column that is as wide as the longest text at this index.
SimpleColumn fitted_card(const sim::ClusterView& view, std::uint64_t index,
                         const ColumnRoom& room) {
  constexpr float kFrame = 25;
  float text = 2.4F * room.letter;
  raft::Term measured;
  for (const sim::NodeView& node : view.nodes) {
    const raft::EntryPtr entry = analysis::entry_at(node, {index});
    if (entry == nullptr || std::exchange(measured, entry->term) == entry->term) continue;
    text = std::max(
        text,
        label_width(words::brief_entry_label(*entry) + words::term_text(entry->term), room.letter));
  }
  const float w = std::max(kFrame + std::min(text, 8.4F * room.letter),
                           label_width(words::grouped(index), 13) + 6);
  return {index, index, false, 0, std::ceil(std::min(w, 0.7F * room.width))};
}

// Returns the oldest index that is wanted or in conflict, and that narrow cards can reach.
std::uint64_t oldest_disputed(const sim::ClusterView& view, const ColumnRoom& room,
                              std::uint64_t last) {
  const auto reach =
      static_cast<std::uint64_t>(std::clamp(0.7F * room.width / kTermCard, 1.0F, 24.0F));
  const std::uint64_t from = last > reach ? last - reach + 1 : 1;
  std::uint64_t oldest = last + 1;
  for (const std::uint64_t index : room.wanted) {
    if (index > 0 && index + reach / 2 > last) oldest = std::min(oldest, index);
  }
  // A block shows a longer conflict better.
  if (agree_on(view, {from, last}) || (from > 1 && !same_term(view, from - 1))) return oldest;
  for (std::uint64_t i = from; i < oldest; ++i) {
    if (!same_term(view, i)) return i;
  }
  return oldest;
}

Columns newest_cards(const sim::ClusterView& view, const ColumnRoom& room, std::uint64_t last) {
  const std::uint64_t oldest = oldest_held(view), disputed = oldest_disputed(view, room, last),
                      held = last_index(view);
  Columns cards;
  for (std::uint64_t i = last; i >= oldest; --i) {
    // The cards bridge a short gap between one log's end and the others' snapshots.
    const bool in_gap = i <= held && !some_log_has(view, i - std::min<std::uint64_t>(i, 3), i);
    if (i < disputed &&
        (in_gap || (cards.size() >= kEnoughCards && last - oldest > kEnoughCards + 1)))
      break;
    cards.push_back(fitted_card(view, i, room));
  }
  const auto too_wide = [&] {
    return total_width(cards) + room_for_blocks(view, last - cards.size(), room.width) > room.width;
  };
  while (cards.size() > 1 && cards.back().first < disputed && too_wide()) cards.pop_back();
  std::reverse(cards.begin(), cards.end());
  for (SimpleColumn& card : cards) {
    if (cards.size() > 1 && too_wide()) card.w = kTermCard;
  }
  return cards;
}

// Returns cards from `room.first` on, and a block for the newer entries.
Columns scrolled_cards(const sim::ClusterView& view, const ColumnRoom& room, std::uint64_t last) {
  const float block = std::min(0.2F * room.width, 2 * kLeastBlock);
  const float width = room.width - room_for_blocks(view, room.first - 1, room.width) - block;
  Columns cards;
  for (std::uint64_t i = room.first; i <= last; ++i) {
    SimpleColumn card = fitted_card(view, i, room);
    card.w = std::min(card.w, width);
    if (total_width(cards) + card.w > width) {
      cards.push_back({i, last, true, 0, block});
      break;
    }
    cards.push_back(card);
  }
  return cards;
}

// A few cards get wider, in steps, so that they do not move with each new entry.
void widen_cards(Columns& columns, const ColumnRoom& room) {
  constexpr float kRoomForNote = 160;
  for (const float letters : {8.0F, 6.0F}) {
    Columns wider = columns;
    for (SimpleColumn& card : wider)
      card.w = std::max(card.w, card.folded ? 0 : letters * room.letter);
    if (total_width(wider) > room.width - kRoomForNote) continue;
    columns = std::move(wider);
    return;
  }
}

}  // namespace

// Log Matching (§5.3): logs with the same term at an index are equal up to that index.
bool agree_on(const sim::ClusterView& view, const SimpleColumn& column) {
  const sim::NodeView* longest = longest_log(view);
  return longest != nullptr &&
         std::all_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& node) {
           const std::uint64_t end = std::min(node.last.value, column.last);
           if (node.log == nullptr || end < column.first) return true;
           const raft::Term own = analysis::term_at(view, node, {end}),
                            other = analysis::term_at(view, *longest, {end});
           return own == other || own.value == 0 || other.value == 0;
         });
}

std::vector<SimplePiece> pieces_of(const sim::NodeView& node, const sim::NodeView* leader,
                                   const SimpleColumn& column, std::size_t most) {
  std::vector<SimplePiece> out;
  if (node.log == nullptr) return out;
  const std::uint64_t end = std::min(node.last.value, column.last);
  for (std::uint64_t at = std::max(column.first, node.first.value); at <= end;) {
    CellView cell = cell_view(node, at, leader);
    std::uint64_t same = at, other = end + 1;
    for (const raft::Index border : {node.commit, node.durable}) {
      if (at <= border.value) other = std::min(other, border.value + 1);
    }
    // Most pieces reach the border, so the search looks there first.
    for (std::uint64_t mid = other - 1; other - same > 1; mid = same + (other - same) / 2) {
      const CellView next = cell_view(node, mid, leader);
      (next.term == cell.term && next.doomed == cell.doomed ? same : other) = mid;
    }
    if (out.size() + 1 >= most && same < end) {
      cell = {
          end <= node.commit.value ? CellState::kCommitted : CellState::kDurable, {}, cell.doomed};
      same = end;
    }
    out.push_back({at, same, cell});
    at = same + 1;
  }
  return out;
}

std::vector<SimpleColumn> simple_columns(const sim::ClusterView& view, const ColumnRoom& room) {
  const std::uint64_t last = std::max(last_index(view), room.last);
  if (last == 0 || longest_log(view) == nullptr || room.width < kTermCard) return {};
  const Columns cards =
      room.first == 0 ? newest_cards(view, room, last) : scrolled_cards(view, room, last);
  Columns columns = folded_blocks(view, cards.empty() ? last : cards.front().first - 1,
                                  std::max(1.0F, room.width - total_width(cards)));
  columns.insert(columns.end(), cards.begin(), cards.end());
  widen_cards(columns, room);
  float x = 0;
  for (SimpleColumn& column : columns) {
    column.x = x;
    x += column.w;
  }
  return columns;
}

float edge_after(const std::vector<SimpleColumn>& columns, std::uint64_t index) {
  for (const SimpleColumn& column : columns) {
    if (index < column.first) return column.x;
    if (index >= column.last) continue;
    // Even one entry of a million stays visible on either side.
    const float margin = std::min(20.0F, column.w / 3);
    return column.x + margin +
           (column.w - 2 * margin) * static_cast<float>(index - column.first + 1) /
               static_cast<float>(column.last - column.first + 1);
  }
  return columns.back().x + columns.back().w;
}

float card_text_size(float card_height) {
  return card_height >= 32 ? 15 : std::clamp(card_height - 4, 10.0F, 13.0F);
}

std::uint64_t oldest_held(const sim::ClusterView& view) {
  std::uint64_t oldest = last_index(view) + 1;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log != nullptr && node.first <= node.last) oldest = std::min(oldest, node.first.value);
  }
  return oldest;
}

const kv::TransferStatus* snapshot_for(const sim::ClusterView& view, const sim::NodeView& node) {
  const sim::NodeView* const leader = view.node(view.leader);
  if (leader == nullptr) return nullptr;
  for (const kv::TransferStatus& transfer : leader->transfers) {
    if (transfer.to == node.id && transfer.sent > 0) return &transfer;
  }
  return nullptr;
}

}  // namespace scene
