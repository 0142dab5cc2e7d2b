// Sets a rule of Raft beside each step in which a core differs from the reference core.
#pragma once

#include "app/simulation/checks/differences.h"
#include "kv/difference.h"

namespace check {

Difference difference_from(raft::NodeId node, const kv::Difference& step, const sim::Position& at);

}  // namespace check
