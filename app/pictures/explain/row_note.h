// The few words beside a row of the logs.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/scene/story_logs.h"

namespace explain {

// What a log's row differs by from the others', in a few words: "x=8 is on 2 of 5 disks", "19
// behind". Empty: nothing.
std::string row_note(const sim::ClusterView& view, const sim::NodeView& node,
                     const std::vector<scene::GoneEntry>& gone);

}  // namespace explain
