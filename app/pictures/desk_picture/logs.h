// Looks at the logs as a whole: their end, the longest one, and a bar with its terms.
#pragma once

#include <cstdint>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// The largest index any node holds.
std::uint64_t last_index(const sim::ClusterView& view);
// The node with the longest log, or null if no log is known.
const sim::NodeView* longest_log(const sim::ClusterView& view);
// Returns the entry's term, or the snapshot's term if the entry is compacted. Returns 0 if a trace
// omits the entry.
raft::Term term_at(const sim::NodeView& node, std::uint64_t index);

// Draws the longest log as a scroll bar, with a frame around `count` entries from `first` on.
void draw_log_overview(const Pen& pen, const sim::ClusterView& view, Box bar, std::uint64_t first,
                       std::uint64_t count);

}  // namespace scene
