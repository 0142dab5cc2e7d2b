// The name of a node in messages, scenarios and file names.
#pragma once

#include <string>

#include "raft/types.h"

namespace raft {

// Returns "n3" for node 3, and "n0" for kNoNode.
inline std::string node_name(NodeId node) { return "n" + std::to_string(node.value); }

}  // namespace raft
