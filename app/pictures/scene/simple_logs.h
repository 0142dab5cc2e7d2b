// The logs of the simple view. Each entry is a card that says what it writes. Old entries fold into
// one block for each term, so that a very long log stays readable.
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

struct SimpleLogsInput {
  Box panel;
  bool small = false;     // use the sizes for a window narrower than 70 em
  bool legend = false;    // show a line that explains the visible marks
  bool foretells = true;  // strike out entries that a newer leader will replace
  // For a phone's whole screen: taller cards, notes below their rows, and no commit or applied
  // index.
  bool upright = false;
  // For a desk's screen: low rows, cards as wide as their text, and the legend beside the indexes.
  bool compact = false;
  raft::NodeId selected;
  std::optional<std::uint64_t> hovered_index;
  std::vector<GoneEntry> gone;
  // Indexes that a lesson points at. They get a frame across all rows.
  std::vector<std::uint64_t> pointed;
  // A few words at the right end of a row, where there is room.
  std::vector<std::pair<raft::NodeId, std::string>> notes;
  // The rows are grouped by these islands. Empty: the nodes appear in their order.
  std::vector<std::vector<raft::NodeId>> islands;
};

// A column for the entries `first` to `last`. It shows a single entry or a folded block.
struct SimpleColumn {
  std::uint64_t first = 0, last = 0;
  raft::Term term;  // a block's term; 0 if it has several
  bool folded = false;
  float x = 0, w = 0;
};

struct SimpleRow {
  raft::NodeId node;
  float y = 0;  // top of its cards
};

struct SimpleLogsLayout {
  std::vector<SimpleColumn> columns;
  std::vector<SimpleRow> rows;
  std::vector<float> waters;  // y of the dotted lines between islands
  float left = 0;             // where the names begin
  float head = 0;             // baseline of the indexes
  float cell_h = 34;
  float notes = 0;                // where the notes begin; 0: there is no room for them
  float commit = 0, applied = 0;  // the right edges of the columns "commit" and "applied"
  float cards = 0;                // where the cards begin
  float right = 0;
  Box legend;
};
SimpleLogsLayout layout_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input);
// Returns the height that the rows need in addition, to show their replaced entries.
float room_for_replaced(const std::vector<GoneEntry>& gone);

// Returns the height of compact logs with this many rows, in one island.
float compact_logs_height(std::size_t rows, bool small);
// Returns the height that each further island needs.
float island_gap();

struct SimpleHit {
  std::optional<raft::NodeId> node;
  const SimpleColumn* column = nullptr;  // points into the layout
};
SimpleHit hit_simple_logs(const SimpleLogsLayout& layout, Point p);

void build_simple_logs(const sim::ClusterView& view, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Theme& theme, DisplayList& list);

}  // namespace scene
