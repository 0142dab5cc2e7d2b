// Decides which entries get their own column in the rows, and which are folded into blocks.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/simple_logs.h"

namespace scene {

struct ColumnRoom {
  float width = 0;                      // the total width of all columns
  float letter = 13;                    // the font size of the cards
  std::uint64_t first = 0, last = 0;    // see SimpleLogsInput
  std::vector<std::uint64_t> wanted{};  // these indexes get a narrow card rather than none
};
// Returns the columns from left to right, starting at x = 0.
std::vector<SimpleColumn> simple_columns(const sim::ClusterView& view, const ColumnRoom& room);
// Returns the border between this index and the next, which may lie inside a folded column.
// REQUIRES: there are columns.
float edge_after(const std::vector<SimpleColumn>& columns, std::uint64_t index);
float card_text_size(float card_height);

// Returns the lowest index that some log still has, or the one after the last if all are empty.
std::uint64_t oldest_held(const sim::ClusterView& view);
// Returns the snapshot that the leader is sending to the node, or null.
const kv::TransferStatus* snapshot_for(const sim::ClusterView& view, const sim::NodeView& node);

// True if no two logs conflict in this column.
bool agree_on(const sim::ClusterView& view, const SimpleColumn& column);

// Adjacent entries of one log that have the same term and state.
struct SimplePiece {
  std::uint64_t first = 0, last = 0;
  CellView cell;
};
// Splits a node's entries in a column into at most `most` pieces. If more would be needed, the last
// piece takes all remaining entries and gets term 0.
std::vector<SimplePiece> pieces_of(const sim::NodeView& node, const sim::NodeView* leader,
                                   const SimpleColumn& column, std::size_t most);

}  // namespace scene
