// Whether two messages say the same.
#pragma once

#include "raft/message.h"

namespace explore {

// What a client's command carries does not count: whole nodes have other ones than a search.
bool same(const raft::Message& a, const raft::Message& b);

}  // namespace explore
