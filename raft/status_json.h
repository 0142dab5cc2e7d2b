// Prints a node's status in etcd's format (Status.MarshalJSON), with hexadecimal ids and etcd's
// names for states. Tools for etcd can read it.
#pragma once

#include <string>

#include "raft/raw_node.h"

namespace raft {

std::string status_json(const NodeStatus& status);

}  // namespace raft
