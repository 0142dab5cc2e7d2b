// Answers about leaders: why there is none, and why a node is not the one.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

Answer no_leader(const Moment& moment);
Answer not_leader(const Moment& moment, const NodeView& node);

// Returns a clause if the leader is handing over to another node.
std::optional<Phrase> pending_transfer(const Moment& moment);

}  // namespace why
