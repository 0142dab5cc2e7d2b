// The rules for a node that gets replies: when it may lead, commit and step down.
//
// Cores differ in what a reply's fields mean. So a reply counts for all that its sender's log had
// at that time, and a core is accused only if no reading of its replies justifies its step.
#pragma once

#include <optional>

#include "app/addons/own_raft/small_cases/cluster.h"
#include "app/addons/own_raft/small_cases/moves.h"

namespace small_cases {

std::optional<Breach> judge_leader(const Cluster& cluster, const Case& one);

// Returns the candidate, and the nodes whose votes of this term have reached it.
Nodes supporters_of(const Cluster& cluster, raft::NodeId candidate, raft::Term term);

}  // namespace small_cases
