#include "app/presenting/quick_offers.h"

#include <algorithm>

#include "app/presenting/offers.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using words::tr;

bool acts_as_leader(const sim::NodeView* node) {
  return node != nullptr && node->role == sim::RoleName::kLeader && !is_stopped(*node) &&
         !is_paused(*node);
}

// Sends the write to the selected node only if it is a leader, because a follower would refuse it.
// A leader that is cut off accepts the write but cannot commit it.
QuickOffer quick_write(const sim::ClusterView& view, raft::NodeId chosen) {
  sim::Request put = next_write(view);
  if (!acts_as_leader(view.node(chosen))) {
    return {"write", tr("Write"),
            tr("A client writes a key. It may ask other nodes before it finds a leader"), put};
  }
  put.via = chosen;
  return {"write", tr("Write"), tr("A client writes a key at {1}", words::node_label(chosen)), put};
}

QuickOffer quick_read(const sim::ClusterView& view, raft::NodeId chosen) {
  sim::Request get = next_read(view);
  if (!acts_as_leader(view.node(chosen))) {
    return {"read", tr("Read"),
            tr("A client reads a key. It may ask other nodes before it finds a leader"), get};
  }
  get.via = chosen;
  return {"read", tr("Read"), tr("A client reads a key at {1}", words::node_label(chosen)), get};
}

// Of the nodes that have stopped, or else of those that have not, returns the chosen one, the
// leader, or the first. Returns no node if there is none.
raft::NodeId quick_target(const sim::ClusterView& view, raft::NodeId chosen, bool stopped) {
  for (const sim::NodeView* node : {view.node(chosen), view.node(view.leader)}) {
    if (node != nullptr && is_stopped(*node) == stopped) return node->id;
  }
  for (const sim::NodeView& node : view.nodes) {
    if (is_stopped(node) == stopped) return node.id;
  }
  return raft::kNoNode;
}

QuickOffer quick_crash(const sim::ClusterView& view, raft::NodeId chosen) {
  const raft::NodeId node = quick_target(view, chosen, false);
  if (node == raft::kNoNode) return {"crash", tr("Crash"), tr("No node is running"), {}};
  const std::string name = words::node_label(node);
  return {"crash", tr("Crash {1}", name),
          tr("{1} stops, and loses what its disk has not stored", name), sim::Crash{node}};
}

QuickOffer quick_restart(const sim::ClusterView& view, raft::NodeId chosen) {
  const raft::NodeId node = quick_target(view, chosen, true);
  if (node == raft::kNoNode) return {};
  const std::string name = words::node_label(node);
  return {"restart", tr("Restart {1}", name), tr("{1} starts again from its disk", name),
          sim::Restart{node}};
}

QuickOffer quick_resume(const sim::ClusterView& view, raft::NodeId chosen) {
  raft::NodeId paused;
  for (const sim::NodeView& node : view.nodes) {
    if (is_paused(node) && (paused == raft::kNoNode || node.id == chosen)) paused = node.id;
  }
  if (paused == raft::kNoNode) return {};
  const std::string name = words::node_label(paused);
  return {"resume", tr("Resume {1}", name), tr("{1} goes on where it was paused", name),
          sim::Resume{paused}};
}

QuickOffer quick_partition(const sim::ClusterView& view, raft::NodeId chosen) {
  if (view.nodes.size() < 2)
    return {"partition", tr("Partition"), tr("A single node has no links to cut"), {}};
  const raft::NodeId node =
      view.node(chosen) != nullptr ? chosen : quick_target(view, chosen, false);
  if (node == raft::kNoNode) return {"partition", tr("Partition"), tr("No node is running"), {}};
  const std::string name = words::node_label(node);
  for (const sim::NodeView& other : view.nodes) {
    if (other.id == node || analysis::are_apart(view, node, other.id)) continue;
    return {"partition", tr("Partition"), tr("Cut {1} off from all others", name),
            cut_off(view, node)};
  }
  return {
      "partition", tr("Partition"), tr("{1} is cut off already. Choose another node", name), {}};
}

QuickOffer quick_heal() {
  return {"heal", tr("Heal"), tr("Restore all links and release held messages"), sim::Heal{}};
}

QuickOffer quick_compact(const sim::ClusterView& view) {
  const Offer offer = compaction(view);
  if (!offer.possible()) return {"compact", offer.label, offer.why_not, {}};
  return {"compact", offer.label,
          tr("{1} proposes to replace the applied entries by a snapshot",
             words::node_label(view.leader)),
          offer.command};
}

}  // namespace

const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen) {
  if (const sim::NodeView* node = view.node(chosen)) return node;
  if (const sim::NodeView* leader = view.node(view.leader)) return leader;
  return view.nodes.empty() ? nullptr : &view.nodes.front();
}

BarOffers bar_offers(const sim::ClusterView& view, raft::NodeId chosen) {
  return {quick_write(view, chosen),  quick_read(view, chosen),
          quick_crash(view, chosen),  quick_partition(view, chosen),
          quick_compact(view),        quick_restart(view, chosen),
          quick_resume(view, chosen), can_heal(view) ? quick_heal() : QuickOffer{}};
}

}  // namespace presenting
