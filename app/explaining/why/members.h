// Words for the nodes that do not count: learners, removed nodes, and nodes that are being added.
#pragma once

#include "app/explaining/why/moment.h"

namespace why {

// Returns the node that has applied the most. Its members are the newest that any node knows.
const NodeView& best_informed(const Moment& moment);

// Says why `counter` does not count the node, as in "n4 is a learner". Returns nullopt if it does.
std::optional<Phrase> no_voter(const Moment& moment, const NodeView& counter, NodeId node);
// Returns a clause if the node takes itself for a voter, but is no longer one.
std::optional<Phrase> left_out_unawares(const Moment& moment, const NodeView& node);

}  // namespace why
