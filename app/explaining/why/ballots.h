// Says where each vote of one election stands.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns a line for each node.
std::vector<NodeLine> ballot_lines(const Moment& moment, const NodeView& candidate,
                                   const Election& election);

}  // namespace why
