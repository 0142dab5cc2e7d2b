// Which entries stand alone, and which fold.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/story_logs.h"

namespace scene {

struct ColumnRoom {
  float width = 0;   // for all of them
  float least = 84;  // below it no words fit into a card
};
// Left to right, from 0 on.
std::vector<StoryColumn> story_columns(const sim::ClusterView& view,
                                       const std::vector<GoneEntry>& gone, const ColumnRoom& room);

// Whether no log contradicts another there, as far as each of them reaches.
bool agree_on(const sim::ClusterView& view, const StoryColumn& column);

// Entries next to each other in one log that look alike: of a term, and as safe as each other.
struct StoryPiece {
  std::uint64_t first = 0, last = 0;
  CellView cell;
};
// What a node has in a column. The last of `most` pieces has the rest, of several terms: term 0.
std::vector<StoryPiece> pieces_of(const sim::NodeView& node, const sim::NodeView* leader,
                                  const StoryColumn& column, std::size_t most);

}  // namespace scene
