// The groups in which a candidate or a leader gets replies: late, doubled, refused, out of order,
// and of other terms. That node is always n1.
#pragma once

#include "app/addons/own_raft/small_cases/group.h"

namespace small_cases {

Group candidate_group();
Group leader_group();
Group compacting_leader_group();

// The uncommitted entries of earlier terms with which n1 is elected.
struct InheritedLogs {
  std::uint64_t shared = 0;
  std::uint64_t leader = 0;    // after those, only n1 has these
  std::uint64_t follower = 0;  // only n2 has these
  bool followers_are_newer = false;
};
// n1 is elected with these logs. Its log then grows while the replies of n2 are on their way.
void play_reign(Cluster& cluster, const InheritedLogs& logs);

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
