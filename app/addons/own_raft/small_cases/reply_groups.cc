#include "app/addons/own_raft/small_cases/reply_groups.h"

namespace small_cases {

std::vector<raft::NodeId> nodes_between(std::size_t first, std::size_t last) {
  std::vector<raft::NodeId> nodes;
  for (std::size_t id = first; id <= last; ++id) nodes.push_back({id});
  return nodes;
}

std::vector<SentPtr> replies_to(Cluster& cluster, raft::NodeId node,
                                const std::vector<SentPtr>& requests) {
  bool is_silent = !requests.empty();
  for (const SentPtr& request : requests) {
    if (!cluster.deliver(request).sent.empty()) is_silent = false;
  }
  if (is_silent) cluster.tick(node);  // some cores reply only at a tick
  std::vector<SentPtr> replies = cluster.take(node, kN1);
  std::erase_if(replies, [](const SentPtr& sent) { return !raft::is_reply(sent->message.type); });
  return replies;
}

void accuse_of_keeping_term(Cluster& cluster, const Case& at) {
  if (cluster.stopped()) return;
  cluster.accuse(at, {"newer-term-in-reply-ignored", "§5.1",
                      words::phrase("{1} gets a reply of term {2}, and stays in term {3}; a newer "
                                    "term makes a node a follower, also in a reply",
                                    kN1, at.received->message.term, at.before.term)});
}

}  // namespace small_cases
