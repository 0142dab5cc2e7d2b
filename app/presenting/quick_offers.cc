#include "app/presenting/quick_offers.h"

#include <algorithm>

#include "app/pictures/scene/ring.h"
#include "app/presenting/offers.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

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
  return {"write", tr("Write"), tr("A client writes a key at {1}", scene::node_label(chosen)), put};
}

// With no node selected, a second click restarts the node that the first click crashed.
QuickOffer quick_crash(const sim::ClusterView& view, raft::NodeId chosen) {
  const auto stopped = std::find_if(view.nodes.begin(), view.nodes.end(), is_stopped);
  const sim::NodeView& node = view.node(chosen) == nullptr && stopped != view.nodes.end()
                                  ? *stopped
                                  : *usual_node(view, chosen);
  const std::string name = scene::node_label(node.id);
  const Offer offer = Offers(node, view).crash_or_restart();
  if (offer.repairs)
    return {"crash", tr("Restart {1}", name), tr("{1} starts again from its disk", name),
            offer.command};
  return {"crash", tr("Crash {1}", name),
          tr("{1} stops, and loses what its disk has not stored", name), offer.command};
}

QuickOffer quick_partition(const sim::ClusterView& view, raft::NodeId chosen, bool heals) {
  if (heals)
    return {"partition", tr("Heal"), tr("Restore all links and release held messages"),
            sim::Heal{}};
  if (view.nodes.size() < 2)
    return {"partition", tr("Partition"), tr("A single node has no links to cut"), {}};
  const sim::NodeView& node = *usual_node(view, chosen);
  return {"partition", tr("Partition"),
          tr("Cut {1} off from all others", scene::node_label(node.id)),
          sim::Partition{{{node.id}}}};
}

// Only a leader can propose a compaction.
QuickOffer quick_compact(const sim::ClusterView& view, raft::NodeId chosen) {
  const sim::NodeView* const node =
      view.node(acts_as_leader(view.node(chosen)) ? chosen : view.leader);
  if (!acts_as_leader(node))
    return {"compact", tr("Compact"), tr("Only a running leader can compact the logs"), {}};
  return {
      "compact", tr("Compact"),
      tr("{1} proposes to replace the applied entries by a snapshot", scene::node_label(node->id)),
      sim::Compact{node->id}};
}

}  // namespace

const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen) {
  if (const sim::NodeView* node = view.node(chosen)) return node;
  if (const sim::NodeView* leader = view.node(view.leader)) return leader;
  return view.nodes.empty() ? nullptr : &view.nodes.front();
}

std::array<QuickOffer, 4> quick_offers(const sim::ClusterView& view, raft::NodeId chosen) {
  return {quick_write(view, chosen), quick_crash(view, chosen),
          quick_partition(view, chosen, can_heal(view)), quick_compact(view, chosen)};
}

std::array<QuickOffer, 4> lecture_offers(const sim::ClusterView& view,
                                         const std::vector<std::string>& names) {
  const bool cut = std::any_of(view.links.begin(), view.links.end(),
                               [](const sim::LinkView& link) { return link.cut; });
  std::array offers = {quick_write(view, view.leader), quick_crash(view, {}),
                       quick_partition(view, {}, cut), quick_compact(view, {})};
  for (QuickOffer& offer : offers) {
    offer.label = lesson::with_names(offer.label, names);
    offer.what = lesson::with_names(offer.what, names);
  }
  return offers;
}

std::vector<QuickOffer> node_offers(const sim::ClusterView& view, const sim::NodeView& node,
                                    const std::vector<std::string>& names) {
  const std::string name = lesson::name_of_node(node.id, names);
  const Offers offers(node, view);
  const Offer crash = offers.crash_or_restart();
  std::vector<QuickOffer> all = {{"crash-node",
                                  crash.repairs ? tr("Restart {1}", name) : tr("Crash {1}", name),
                                  "", crash.command}};
  if (view.nodes.size() > 1)
    all.push_back({"cut-off-node", tr("Cut {1} off", name), "", sim::Partition{{{node.id}}}});
  if (const Offer write = offers.write(); write.possible())
    all.push_back({"write-at-node", tr("Write at {1}", name), "", write.command});
  return all;
}

}  // namespace presenting
