// The short note beside a node's row in the logs.
#pragma once

#include <vector>

#include "app/pictures/desk_picture/gone_entry.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace explain {

// Describes briefly how the node's log differs from the others, such as "x=8 is on 2 of 5 disks" or
// "lacks 19 entries". Returns empty words if no note is needed.
words::Phrase row_note(const sim::ClusterView& view, const sim::NodeView& node,
                       const std::vector<scene::GoneEntry>& gone);

}  // namespace explain
