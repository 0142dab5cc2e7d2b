#include "app/simulation/analysis/followers.h"

#include <algorithm>

#include "app/simulation/analysis/reach.h"

namespace analysis {

std::optional<std::size_t> answering_followers(const ClusterView& view, const NodeView& leader) {
  const auto is_hidden = [](const NodeView& node) {
    return node.unknown.last || node.unknown.term;
  };
  if (leader.progress.empty() || leader.unknown.disk ||
      std::any_of(view.nodes.begin(), view.nodes.end(), is_hidden))
    return std::nullopt;
  const sim::Duration timeout = sim::ticks(leader.options.election_tick);
  std::size_t count = 0;
  for (const sim::ProgressView& peer : leader.progress) {
    if (peer.last_answer && *peer.last_answer + timeout >= view.position.at &&
        can_talk(view, leader.id, peer.node) && view.node(peer.node)->term == leader.term)
      ++count;
  }
  return count;
}

std::optional<Nodes> only_heard_by(const ClusterView& view, const NodeView& leader,
                                   const Nodes& others) {
  Nodes heard;
  bool all = true;
  for (const NodeId id : others) {
    if (id == leader.id || !is_up(*view.node(id))) continue;
    const bool blocked = on_link(view, id, leader.id).flow() == Flow::kBlocked;
    if (!blocked) heard.push_back(id);
    all = all && !blocked;
  }
  if (all) return std::nullopt;
  return heard;
}

bool gets_snapshot(const ClusterView& view, const NodeView& node) {
  const NodeView* leader = view.node(view.leader);
  const auto runs = [&](const kv::TransferStatus& one) {
    return one.to == node.id && !one.waiting && one.index > node.commit;
  };
  return leader != nullptr && node.term <= leader->term &&
         std::any_of(leader->transfers.begin(), leader->transfers.end(), runs) &&
         can_talk(view, leader->id, node.id) && at_disk(view, node).flow() == Flow::kFree;
}

bool gets_heartbeats(const ClusterView& view, const NodeView& leader, const NodeView& node) {
  return node.id != leader.id && is_up(node) && raft::is_member(leader.config, node.id) &&
         is_open(view, leader.id, node.id);
}

}  // namespace analysis
