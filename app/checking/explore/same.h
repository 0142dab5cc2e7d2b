// Compares a message of the search with one of a whole node.
#pragma once

#include "raft/message.h"

namespace explore {

// Ignores the data of client commands, since whole nodes use other commands than the search.
bool same(const raft::Message& a, const raft::Message& b);

}  // namespace explore
