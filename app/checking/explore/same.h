// Compares a message of the search with a message of the simulation.
#pragma once

#include "raft/message.h"

namespace explore {

// Ignores the data of client commands, which differs between the simulation and the search.
bool same(const raft::Message& a, const raft::Message& b);

}  // namespace explore
