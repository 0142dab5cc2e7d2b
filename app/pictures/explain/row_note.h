// The short note beside a node's row in the logs.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/scene/story_logs.h"

namespace explain {

// Says in a few words how the node's log differs from the others: "x=8 is on 2 of 5 disks", "19
// behind". Returns an empty string if there is nothing to say.
std::string row_note(const sim::ClusterView& view, const sim::NodeView& node,
                     const std::vector<scene::GoneEntry>& gone);

}  // namespace explain
