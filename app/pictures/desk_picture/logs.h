// Looks at the logs as a whole: their end, the longest one, and whether they agree.
#pragma once

#include <cstdint>

#include "app/simulation/cluster/view.h"

namespace scene {

// The largest index any node holds.
std::uint64_t last_index(const sim::ClusterView& view);
// The node with the longest log, or null if no log is known.
const sim::NodeView* longest_log(const sim::ClusterView& view);
// True if no two logs conflict in the entries `first` to `last`.
bool logs_agree_on(const sim::ClusterView& view, std::uint64_t first, std::uint64_t last);

}  // namespace scene
