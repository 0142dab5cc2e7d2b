// The rows: for each node its log, its commit and applied indexes, and its key-value store. Each
// entry is a cell with its term and its command. Entries without room share a fold, so a log of a
// million entries costs as much as one of twenty.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/signs/columns.h"
#include "raft/message.h"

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

// Where the rows stand, and what the user has chosen. picture::Content says what they show.
struct SimpleLogsInput {
  Box panel;
  bool legend = false;      // explain the visible marks, as far as there is room
  bool upright = false;     // for a phone's whole screen: notes stand below their rows
  bool stores = true;       // false: only the logs
  bool progress = false;    // keep room for the leader's match and next index below each log
  bool merges = false;      // equal nodes share a row if the panel is too low
  bool overview = false;    // show the scroll bar, if there is something to scroll to
  std::uint64_t first = 0;  // the index of the leftmost cell; 0: show the newest entries
  raft::NodeId selected;
  std::optional<std::uint64_t> hovered_index;
  std::vector<ChangedIndexes> changed;
  // Entries that differ from another run. They get a frame, even if this log lacks them.
  std::vector<std::pair<raft::NodeId, std::uint64_t>> boxed;
  // The nodes of both runs, so that their rows get the same columns. Null: there is only one run.
  const picture::Content* both = nullptr;
};

struct KeyColumn {
  std::string key;
  float x = 0, w = 0;
};

struct SimpleRow {
  raft::NodeId node;
  std::vector<raft::NodeId> equals{};  // further nodes that share the row
  float y = 0;                         // the top of its cells
  float replaced = 0;                  // the top of its replaced entries; 0: they are not shown
  float store = 0;                     // the top of its indexes and its store
  float bottom = 0;
};

// Where the indexes and the store stand.
enum class StorePlace : std::uint8_t { kNowhere, kBeside, kSqueezed, kBelow };

struct SimpleLogsLayout {
  picture::Columns columns;  // in the units of the display list, like all that follows
  std::vector<KeyColumn> keys;
  std::vector<SimpleRow> rows;
  std::vector<float> partitions;  // y of the zigzags between islands
  StorePlace place = StorePlace::kBeside;
  float head = 0;  // the baseline of the headings
  float cell_h = 26, store_h = 26;
  float name_w = 0;                      // of each name; 0: the names stand in their circles
  float text_size = 13, value_size = 0;  // the font sizes of the cells and of the store
  bool term_word = true;                 // a row says "term 2", and not only "2"
  // From left to right. `commit` and `applied` are the middles of their columns, and `store` equals
  // `right` if no store is shown.
  float left = 0, names = 0, term = 0, cards = 0, cards_end = 0;
  float commit = 0, applied = 0, store = 0, right = 0;
  Box legend;  // below the rows; empty if the legend stands among the headings
  Box bar;     // the scroll bar; empty if each entry has a cell
  // SimpleLogsInput::first can go from `oldest` to `newest`. There are `count` cells from `first`.
  struct Scroll {
    std::uint64_t oldest = 1, newest = 1, first = 1, count = 0;
  };
  Scroll scroll;
};
SimpleLogsLayout layout_simple_logs(const TextMeasure& measure, const picture::Content& content,
                                    const SimpleLogsInput& input);

// The heights that the rows ask for. In the least one, equal nodes share a row. A partition or a
// replaced entry takes its room from the rows, so that the picture above them keeps its size.
struct RowsHeights {
  float roomy = 0, small = 0, least = 0;
};
RowsHeights rows_heights(std::size_t nodes, bool progress);

enum class RowPart : std::uint8_t { kLog, kCommit, kApplied, kStore, kBar };
struct SimpleHit {
  std::optional<raft::NodeId> node;
  RowPart part = RowPart::kLog;
  // These two point into the layout.
  const picture::Column* column = nullptr;
  const KeyColumn* key = nullptr;
};
SimpleHit hit_simple_logs(const SimpleLogsLayout& layout, Point p);

void build_simple_logs(const picture::Content& content, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Pen& pen);

}  // namespace scene
