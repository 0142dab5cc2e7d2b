#include "app/pictures/scene/simple_columns.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/pictures/scene/entry_label.h"
#include "app/pictures/scene/logs.h"
#include "app/simulation/analysis/entries.h"

namespace scene {
namespace {

constexpr float kAgreed = 0.64f;      // relative width of a column on which all nodes agree
constexpr float kWidest = 330;        // a wider card would show nothing more
constexpr std::uint64_t kNewest = 5;  // this many newest entries are folded only if room runs out
constexpr std::size_t kMostBlocks = 4;
constexpr float kLeastBlock = 64;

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

// True if every node has the same entry at this index, and knows that it is committed.
bool agreed(const sim::ClusterView& view, std::uint64_t index) {
  for (const sim::NodeView& node : view.nodes) {
    if (node.log == nullptr || index > node.last.value || index > node.commit.value) return false;
  }
  return same_term(view, index);
}

// Folds the entries up to `end` into one block for each term. If there are many terms, the oldest
// share a block. Terms never decrease along a log, so a binary search finds where each one starts.
std::vector<SimpleColumn> blocks(const sim::NodeView& node, std::uint64_t end) {
  std::vector<SimpleColumn> out;
  std::uint64_t last = end;
  // The entries in a snapshot get their own block.
  const std::uint64_t compacted = node.first.value > 1 ? std::min(end, node.first.value - 1) : 0;
  while (last > compacted && out.size() + 1 < kMostBlocks) {
    const raft::Term term = term_at(node, last);
    std::uint64_t low = compacted, high = last;  // the term starts in (low, high]
    while (high - low > 1) {
      const std::uint64_t mid = low + (high - low) / 2;
      (term_at(node, mid) < term ? low : high) = mid;
    }
    out.push_back({low + 1, last, term, true, 0, 0});
    last = low;
  }
  if (last > compacted) out.push_back({compacted + 1, last, {}, true, 0, 0});
  if (compacted > 0) out.push_back({1, compacted, node.snapshot_term, true, 0, 0});
  std::reverse(out.begin(), out.end());
  return out;
}

float block_width(const SimpleColumn& block) {
  const auto count = static_cast<float>(block.last - block.first + 1);
  return std::clamp(20 * std::sqrt(count), kLeastBlock, 200.0f);
}

// Returns the width for the longest text at this index. Cards are set in a font of fixed width.
float fitted_width(const sim::ClusterView& view, std::uint64_t index) {
  constexpr float kLetter = 8.4F, kFrame = 36, kNarrowest = 76, kWidestFitted = 136;
  std::size_t letters = 0;
  const raft::Entry* measured = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log == nullptr || index > node.last.value || index < node.first.value) continue;
    const raft::EntryPtr entry = node.log->entry({index});
    if (entry == nullptr || std::exchange(measured, entry.get()) == entry.get()) continue;
    letters = std::max(letters, entry_label(*entry).size() + term_text(entry->term).size() - 1);
  }
  return std::clamp(kFrame + kLetter * static_cast<float>(letters), kNarrowest, kWidestFitted);
}

// Returns the blocks for the entries up to `folded`, in at most this much room.
std::vector<SimpleColumn> fitted_blocks(const sim::NodeView& longest, std::uint64_t folded,
                                        float most) {
  constexpr float kLabelledSnapshot = 220;
  std::vector<SimpleColumn> columns = blocks(longest, std::min(folded, longest.last.value));
  float taken = 0;
  for (SimpleColumn& block : columns)
    taken += block.w = block.last < longest.first.value ? kLabelledSnapshot : block_width(block);
  for (SimpleColumn& block : columns) block.w *= std::min(1.0F, most / taken);
  return columns;
}

// `may_fold` says whether an entry is old and undisputed.
template <class MayFold>
std::vector<SimpleColumn> fitted_columns(const sim::ClusterView& view, std::uint64_t last,
                                         float room, const MayFold& may_fold) {
  // Further cards of such entries would only cost time to draw.
  constexpr std::size_t kEnoughCards = 10;
  const sim::NodeView& longest = *longest_log(view);
  // An entry that some log still has keeps its card, if there is room.
  std::uint64_t oldest = longest.first.value;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log != nullptr && node.first <= node.last) oldest = std::min(oldest, node.first.value);
  }
  std::vector<SimpleColumn> cards;
  float taken = 0;
  for (std::uint64_t i = last; i >= oldest && !(cards.size() >= kEnoughCards && may_fold(i)); --i) {
    cards.push_back({i, i, {}, false, 0, fitted_width(view, i)});
    taken += cards.back().w;
    if (taken > room) break;
  }
  for (;; cards.pop_back()) {
    taken = 0;
    for (const SimpleColumn& card : cards) taken += card.w;
    const float for_blocks = std::clamp(room - taken - 1, 0.2F * room, 0.4F * room);
    std::vector<SimpleColumn> columns = fitted_blocks(longest, last - cards.size(), for_blocks);
    columns.insert(columns.end(), cards.rbegin(), cards.rend());
    float all = 0;
    for (const SimpleColumn& column : columns) all += column.w;
    if (all <= room || cards.size() <= 1) return columns;
  }
}

std::vector<SimpleColumn> side_by_side(std::vector<SimpleColumn> columns) {
  float x = 0;
  for (SimpleColumn& column : columns) {
    column.x = x;
    x += column.w;
  }
  return columns;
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
    while (other - same > 1) {
      const std::uint64_t mid = same + (other - same) / 2;
      const CellView next = cell_view(node, mid, leader);
      (next.term == cell.term && next.doomed == cell.doomed ? same : other) = mid;
    }
    if (out.size() + 1 >= most && same < end) {
      cell = {end <= node.commit.value ? CellState::kCommitted : CellState::kDurable, {}};
      same = end;
    }
    out.push_back({at, same, cell});
    at = same + 1;
  }
  return out;
}

std::vector<SimpleColumn> simple_columns(const sim::ClusterView& view,
                                         const std::vector<GoneEntry>& gone,
                                         const ColumnRoom& room) {
  std::uint64_t last = last_index(view);
  for (const GoneEntry& entry : gone) last = std::max(last, entry.index);
  const sim::NodeView* longest = longest_log(view);
  if (last == 0 || longest == nullptr) return {};

  // Fold the entries that have no room for a card, even if logs differ there.
  const auto fit = static_cast<std::uint64_t>(std::max(1.0f, room.width / room.least));
  std::uint64_t folded = std::max(last > fit ? last - fit : 0, longest->first.value - 1);
  std::uint64_t oldest_gone = last;
  for (const GoneEntry& entry : gone) oldest_gone = std::min(oldest_gone, entry.index);
  const auto may_fold = [&](std::uint64_t index) {
    return index + kNewest <= last && index < oldest_gone && index <= view.commit.value &&
           same_term(view, index);
  };
  if (room.fitted)
    return side_by_side(fitted_columns(view, last, std::max(room.width, 1.0F), may_fold));
  std::vector<SimpleColumn> columns;
  for (;; ++folded) {
    columns = blocks(*longest, std::min(folded, longest->last.value));
    float taken = 0;
    for (SimpleColumn& block : columns) taken += block.w = block_width(block);
    const float most = 0.4f * room.width;
    if (taken > most) {
      for (SimpleColumn& block : columns) block.w *= most / taken;
      taken = most;
    }
    float shares = 0;
    for (std::uint64_t i = folded + 1; i <= last; ++i) shares += agreed(view, i) ? kAgreed : 1;
    const float unit = std::min(kWidest, (room.width - taken) / std::max(shares, 0.1f));
    const bool words_fit = unit * kAgreed >= room.least;
    if (!words_fit && may_fold(folded + 1)) continue;
    for (std::uint64_t i = folded + 1; i <= last; ++i)
      columns.push_back({i, i, {}, false, 0, unit * (agreed(view, i) ? kAgreed : 1)});
    return side_by_side(std::move(columns));
  }
}

}  // namespace scene
