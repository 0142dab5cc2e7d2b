// The groups in which a candidate or a leader gets replies: late, doubled, refused, out of order,
// and of other terms. That node is always n1.
#pragma once

#include "app/checking/small_cases/group.h"

namespace small_cases {

Group candidate_group();
Group leader_group();
Group compacting_leader_group();

// A core may act on a reply only at a later tick. A story waits this long for it.
inline constexpr int kTicksToHeedReply = 10;

// Returns the nodes from `first` to `last`.
std::vector<raft::NodeId> nodes_between(std::size_t first, std::size_t last);
// Gives n1's requests to the node, and takes its replies before they arrive.
std::vector<SentPtr> replies_to(Cluster& cluster, raft::NodeId node,
                                const std::vector<SentPtr>& requests);
// `at` is the case in which n1 got a reply of a newer term, to a request of its own term.
void accuse_of_keeping_term(Cluster& cluster, const Case& at);

}  // namespace small_cases
