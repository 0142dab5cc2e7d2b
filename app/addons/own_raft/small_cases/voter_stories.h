// The stories in which a node is asked for its vote.
#pragma once

#include <vector>

#include "app/addons/own_raft/small_cases/group.h"

namespace small_cases {

// Requests of two candidates and two terms arrive in every order. Nobody wins, so all logs stay
// empty, and the core needs no replication yet.
std::vector<Story> vote_order_stories(Depth depth);
// Two nodes with each pair of logs ask each other.
std::vector<Story> vote_log_stories(Depth depth);

// The candidate asks in a new term, and in the next one after the third node. No reply arrives.
void ask_for_vote(Cluster& cluster, raft::NodeId candidate, raft::NodeId voter);
// The sender asks the receiver, and then the receiver asks the sender.
void ask_each_other(Cluster& cluster);

}  // namespace small_cases
