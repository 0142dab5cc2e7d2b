// Whether the links alone keep a node out of the cluster's work.
#pragma once

#include "app/simulation/analysis/nodes.h"

namespace analysis {

// True if blocked links part the node from a majority, or from a leader that has links to one.
// Unlike in is_cut_off(), it does not matter which nodes run.
bool is_shut_out(const ClusterView& view, const NodeView& node);

}  // namespace analysis
