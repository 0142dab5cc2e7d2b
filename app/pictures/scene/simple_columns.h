// Decides which entries get their own column in the simple view, and which are folded into blocks.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/simple_logs.h"

namespace scene {

struct ColumnRoom {
  float width = 0;   // the total width of all columns
  float least = 84;  // the smallest width at which a card holds text
  bool fitted =
      false;  // each card is as wide as its text needs, and the rest of the room stays free
};
// Returns the columns from left to right, starting at x = 0.
std::vector<SimpleColumn> simple_columns(const sim::ClusterView& view,
                                         const std::vector<GoneEntry>& gone,
                                         const ColumnRoom& room);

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
