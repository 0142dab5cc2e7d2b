#include "app/front_ends/window/actions/quick_actions.h"

#include <algorithm>

#include "app/front_ends/window/actions/node_actions.h"
#include "app/pictures/scene/ring.h"
#include "app/support/words/tr.h"

namespace ui {

using words::tr;

namespace {

// Returns the selected node, else the leader, else the first node. REQUIRES: the cluster has a
// node.
const sim::NodeView& usual_node(const sim::ClusterView& view, const sim::NodeView* chosen) {
  if (chosen != nullptr) return *chosen;
  const sim::NodeView* const leader = view.node(view.leader);
  return leader != nullptr ? *leader : view.nodes.front();
}

bool acts_as_leader(const sim::NodeView* node) {
  return node != nullptr && node->role == sim::RoleName::kLeader && !is_stopped(*node) &&
         !is_paused(*node);
}

// Sends the write to the selected node only if it is a leader, because a follower would refuse it.
// A leader that is cut off accepts the write but cannot commit it.
QuickAction quick_write(const sim::ClusterView& view, const sim::NodeView* chosen) {
  sim::Request put;
  put.key = "x";
  put.value = std::to_string(view.requests.size() + 1);
  if (!acts_as_leader(chosen))
    return {"quick.write", tr("Write"), tr("A client writes a key at the leader"), put};
  put.via = chosen->id;
  return {"quick.write", tr("Write"),
          tr("A client writes a key at {1}", scene::node_label(chosen->id)), put};
}

// With no node selected, a second click restarts the node that the first click crashed.
QuickAction quick_crash(const sim::ClusterView& view, const sim::NodeView* chosen) {
  const auto stopped = std::find_if(view.nodes.begin(), view.nodes.end(), is_stopped);
  const sim::NodeView& node =
      chosen == nullptr && stopped != view.nodes.end() ? *stopped : usual_node(view, chosen);
  const std::string name = scene::node_label(node.id);
  if (is_stopped(node))
    return {"quick.crash", tr("Restart {1}", name), tr("{1} starts again from its disk", name),
            sim::Restart{node.id}};
  return {"quick.crash", tr("Crash {1}", name),
          tr("{1} stops, and loses what its disk has not stored", name), sim::Crash{node.id}};
}

QuickAction quick_partition(const sim::ClusterView& view, const sim::NodeView* chosen) {
  if (why_no_heal(view).empty())
    return {"quick.partition", tr("Heal"), tr("Restore all links and release held messages"),
            heal()};
  if (view.nodes.size() < 2)
    return {"quick.partition", tr("Partition"), tr("A single node has no links to cut"), {}};
  const sim::NodeView& node = usual_node(view, chosen);
  return {"quick.partition", tr("Partition"),
          tr("Cut {1} off from all others", scene::node_label(node.id)), cut_off(node, view)};
}

// Only a leader can propose a compaction.
QuickAction quick_compact(const sim::ClusterView& view, const sim::NodeView* chosen) {
  const sim::NodeView* const node = acts_as_leader(chosen) ? chosen : view.node(view.leader);
  if (!acts_as_leader(node))
    return {"quick.compact", tr("Compact"), tr("Only a running leader can compact the logs"), {}};
  return {
      "quick.compact", tr("Compact"),
      tr("{1} proposes to replace the applied entries by a snapshot", scene::node_label(node->id)),
      sim::Compact{node->id}};
}

}  // namespace

std::array<QuickAction, 4> quick_actions(const sim::ClusterView& view, raft::NodeId chosen) {
  const sim::NodeView* const node = view.node(chosen);
  return {quick_write(view, node), quick_crash(view, node), quick_partition(view, node),
          quick_compact(view, node)};
}

}  // namespace ui
