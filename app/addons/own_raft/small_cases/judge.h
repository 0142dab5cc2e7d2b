// What Raft allows a node to do with a request, in any role, and what it must remember.
//
// The rules compare the nodes' true logs, and rely on a message's fields as little as they can. A
// node may stay silent, refuse with any hint, acknowledge less than it has, and commit late.
#pragma once

#include <optional>

#include "app/addons/own_raft/small_cases/cluster.h"

namespace small_cases {

// REQUIRES: `one` is the last case of the cluster's run.
std::optional<Breach> judge_node(const Cluster& cluster, const Case& one);
// Checks that a node has stored the term and the vote that its messages promise. The labs ask for
// this only in their later parts.
std::optional<Breach> judge_stored(const Cluster& cluster, const Case& one);
// A node has halted in this case. Returns the sender's breach if its message was wrong.
std::optional<Breach> cause_of_halt(const Case& one);

}  // namespace small_cases
