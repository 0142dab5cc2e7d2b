// Whether an entry of a log will change the store. Only short entries are read.
#pragma once

#include <optional>

#include "app/simulation/analysis/nodes.h"

namespace analysis {

// If the store skips this write because one of the entries just before it carries the same request,
// returns that entry's index.
std::optional<raft::Index> entry_repeated_by(const NodeView& node, raft::Index index);
// True if the entry is a put of a value that the node's store does not have now.
bool puts_new_value(const NodeView& node, raft::Index index);

}  // namespace analysis
