// The built-in core reports why it acts; an own core and a trace do not. These functions derive
// what they can from messages and states, and return null or kNone for the rest.
#pragma once

#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/moment.h"

namespace analysis {

// True if the fact, a change of term or role, is the start of an election or a pre-vote.
bool starts_election(const Moment& moment, const Fact& change);
// Returns why the node changed its term, or started an election.
raft::Reason reason_of(const Moment& moment, const Fact& change);
// Returns the arrival of the message from which the node learned the term that it has in `change`.
const Fact* bringer_of_term(const Moment& moment, const Fact& change);
// Returns the arrival of the request that a reply answers. `reply` is its sending or its arrival.
const Fact* request_behind(const Moment& moment, const Fact& reply);

// Returns the first arrival at the leader of a reply that acknowledges this index.
const Fact* acknowledgement_of(const Moment& moment, const NodeView& leader, NodeId node,
                               raft::Index index);
// Returns the node's refusals of this leader's appends since it last accepted one, oldest first.
std::vector<const Fact*> refusals_of(const Moment& moment, const NodeView& leader, NodeId node);
// Returns the fact in which the node removed or replaced the entry.
const Fact* removal_of(const Moment& moment, NodeId node, EntryId entry);

}  // namespace analysis
