// The rows: for each node its log, its commit and applied indexes, and its key-value store. Each
// entry is a card that says what it writes. Entries without room fold into blocks, so a log of a
// million entries costs as much as one of twenty.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// A removed entry, which is still shown for a while in its place.
struct GoneEntry {
  raft::NodeId node;
  std::uint64_t index = 0;
  raft::Term term;
  raft::EntryPtr entry;    // null: its contents are unknown
  bool crash = false;      // true: lost in a crash before the sync; false: replaced
  bool whole_log = false;  // the crash has destroyed the disk
};

// Which of a node's indexes changed in the last step, or differ from another run.
struct ChangedIndexes {
  raft::NodeId node;
  bool commit = false, applied = false, durable = false;
  bool row = false;  // the whole row is lit, because the shown tick has changed the node
};

struct SimpleLogsInput {
  Box panel;
  bool legend = false;      // explain the visible marks, as far as there is room
  bool foretells = true;    // strike out entries that a newer leader will replace
  bool upright = false;     // for a phone's whole screen: notes stand below their rows
  bool stores = true;       // false: only the logs
  bool progress = false;    // mark the leader's match and next index below each follower's log
  bool merges = false;      // equal nodes share a row if the panel is too low
  bool overview = false;    // show the scroll bar, if there is something to scroll to
  std::uint64_t first = 0;  // the index of the leftmost card; 0: show the newest entries
  std::uint64_t last = 0;   // the columns reach at least this far
  raft::Index overdue;      // see analysis::overdue_index()
  raft::NodeId selected;
  std::optional<std::uint64_t> hovered_index;
  std::vector<GoneEntry> gone;
  std::vector<ChangedIndexes> changed;
  // Entries that differ from another run. They get a frame, even if this log lacks them.
  std::vector<std::pair<raft::NodeId, std::uint64_t>> boxed;
  // Indexes that a lesson points at. They get a frame across all rows.
  std::vector<std::uint64_t> pointed;
  // A few words about a log, which are shown where there is room.
  std::vector<std::pair<raft::NodeId, std::string>> notes;
  // The rows are grouped by these islands. Empty: the nodes appear in their order.
  std::vector<std::vector<raft::NodeId>> islands;
};

// A column for the entries `first` to `last`. It shows a single entry or a folded block.
struct SimpleColumn {
  std::uint64_t first = 0, last = 0;
  bool folded = false;
  float x = 0, w = 0;
};

struct KeyColumn {
  std::string key;
  float x = 0, w = 0;
};

struct SimpleRow {
  raft::NodeId node;
  std::vector<raft::NodeId> equals{};  // further nodes that share the row
  float y = 0;                         // the top of its cards
  float replaced = 0;                  // the top of its replaced entries; 0: they are not shown
  float store = 0;                     // the top of its indexes and its store
  float bottom = 0;
};

// Where the indexes and the store stand.
enum class StorePlace : std::uint8_t { kNowhere, kBeside, kSqueezed, kBelow };

struct SimpleLogsLayout {
  std::vector<SimpleColumn> columns;
  std::vector<KeyColumn> keys;
  std::vector<SimpleRow> rows;
  std::vector<float> waters;  // y of the dotted lines between islands
  StorePlace place = StorePlace::kBeside;
  float head = 0;  // the baseline of the headings
  float cell_h = 26, store_h = 26;
  float name_w = 0;      // of each name in a shared row
  float value_size = 0;  // the font size of the store
  // From left to right. `commit` and `applied` are the middles of their columns, and `store` equals
  // `right` if no store is shown.
  float left = 0, cards = 0, cards_end = 0, commit = 0, applied = 0, store = 0, right = 0;
  Box legend;  // below the rows; empty if the legend stands among the headings
  Box bar;     // the scroll bar; empty if each entry has a card
  // SimpleLogsInput::first can go from `oldest` to `newest`. There are `count` cards from `first`.
  struct Scroll {
    std::uint64_t oldest = 1, newest = 1, first = 1, count = 0;
  };
  Scroll scroll;
};
SimpleLogsLayout layout_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input);

// The heights that the rows ask for. In the least one, equal nodes share a row.
struct RowsHeights {
  float roomy = 0, small = 0, least = 0;
};
RowsHeights rows_heights(std::size_t nodes, std::size_t islands, const std::vector<GoneEntry>& gone,
                         bool progress);

enum class RowPart : std::uint8_t { kLog, kCommit, kApplied, kStore, kBar };
struct SimpleHit {
  std::optional<raft::NodeId> node;
  RowPart part = RowPart::kLog;
  // These two point into the layout.
  const SimpleColumn* column = nullptr;
  const KeyColumn* key = nullptr;
};
SimpleHit hit_simple_logs(const SimpleLogsLayout& layout, Point p);

void build_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Theme& theme, DisplayList& list);

}  // namespace scene
