#include "app/simulation/analysis/reach.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace analysis {
namespace {

bool is_link_cut(const ClusterView& view, NodeId from, NodeId to) {
  return on_link(view, from, to).kind == Obstacle::Kind::kCut;
}

std::ptrdiff_t count_links(const std::vector<sim::LinkView>& links, bool sim::LinkView::*state) {
  return std::count_if(links.begin(), links.end(),
                       [state](const auto& link) { return link.*state; });
}

Strength strength_around(const ClusterView& view, const Nodes& island, const NodeView& centre) {
  Strength strength{centre.id, side_of(view, centre.id)};
  std::erase_if(strength.nodes, [&](NodeId id) { return !lists(island, id); });
  strength.tally = tally(view, centre, [&](NodeId id) { return lists(strength.nodes, id); });
  return strength;
}

}  // namespace

Flow Obstacle::flow() const {
  if (kind >= Kind::kNewerTerm) return Flow::kBlocked;
  if (kind >= Kind::kDiskStalled) return Flow::kStalled;
  return kind == Kind::kNone ? Flow::kFree : Flow::kUncertain;
}

Obstacle worse(const Obstacle& one, const Obstacle& other) {
  return other.kind > one.kind ? other : one;
}

const sim::LinkView* link_of(const ClusterView& view, sim::Endpoint from, sim::Endpoint to) {
  // A simulated cluster lists all links between its nodes in order, so this is usually the place.
  const std::uint64_t a = from.node.value, b = to.node.value;
  const std::uint64_t likely = (a - 1) * (view.nodes.size() - 1) + b - (b > a ? 2 : 1);
  if (likely < view.links.size()) {
    const sim::LinkView& link = view.links[static_cast<std::size_t>(likely)];
    if (link.from == from && link.to == to) return &link;
  }
  for (const sim::LinkView& link : view.links) {
    if (link.from == from && link.to == to) return &link;
  }
  return nullptr;
}

Obstacle on_link(const ClusterView& view, NodeId from, NodeId to) {
  using enum Obstacle::Kind;
  const sim::LinkView* link = link_of(view, {from}, {to});
  if (link == nullptr) return {};
  const sim::Ratio loss = link->quality.loss;
  if (link->cut) return {kCut, from, to};
  if (loss.numerator >= loss.denominator) return {kLosesAll, from, to};
  if (link->held) return {kHeld, from, to};
  if (link->quality.delay.high > sim::kHealthyDelay) return {kSlowLink, from, to};
  if (loss.numerator > 0) return {kLossy, from, to};
  return {};
}

Obstacle at_node(const NodeView& node) {
  using enum Obstacle::Kind;
  if (node.state == sim::NodeState::kDown) return {kDown, node.id};
  if (node.state == sim::NodeState::kHalted) return {kHalted, node.id};
  if (node.state == sim::NodeState::kPaused) return {kPaused, node.id};
  if (node.unknown.running) return {kNotKnownToRun, node.id};
  return {};
}

Obstacle at_disk(const ClusterView& view, const NodeView& node) {
  using enum Obstacle::Kind;
  if (node.waits_for_room) return {kDiskFull, node.id};
  if (node.options.sync_latency > sim::kHealthyDelay ||
      node.disk_busy_until > view.position.at + sim::kHealthyDelay)
    return {kDiskStalled, node.id};
  if (node.disk_fault != sim::DiskFaultKind::kOk || node.damage || node.trap)
    return {kAiling, node.id};
  return {};
}

Obstacle between(const ClusterView& view, NodeId one, NodeId other) {
  Obstacle worst = worse(on_link(view, one, other), on_link(view, other, one));
  for (const NodeId id : {one, other}) {
    const NodeView* node = view.node(id);
    worst = worse(worst, node == nullptr ? Obstacle{Obstacle::Kind::kDown, id} : at_node(*node));
  }
  return worst;
}

bool is_open(const ClusterView& view, NodeId from, NodeId to) {
  return on_link(view, from, to).flow() <= Flow::kUncertain;
}

bool can_talk(const ClusterView& view, NodeId one, NodeId other) {
  return between(view, one, other).flow() <= Flow::kUncertain;
}

bool has_cut(const ClusterView& view, NodeId one, NodeId other) {
  return is_link_cut(view, one, other) || is_link_cut(view, other, one);
}

bool has_any_cut(const ClusterView& view) {
  return count_links(view.links, &sim::LinkView::cut) > 0;
}

bool are_apart(const ClusterView& view, NodeId one, NodeId other) {
  return is_link_cut(view, one, other) && is_link_cut(view, other, one);
}

bool is_deaf(const ClusterView& view, const NodeView& node) {
  const auto is_heard = [&](const NodeView& other) {
    return other.id != node.id && is_open(view, other.id, node.id);
  };
  return is_up(node) && view.nodes.size() > 1 &&
         std::none_of(view.nodes.begin(), view.nodes.end(), is_heard);
}

Nodes unheard_by(const ClusterView& view, const NodeView& node) {
  Nodes unheard;
  for (const NodeView& other : view.nodes) {
    if (is_up(other) && raft::is_voter(node.config, other.id) && is_open(view, node.id, other.id) &&
        !is_open(view, other.id, node.id))
      unheard.push_back(other.id);
  }
  return unheard;
}

bool has_full_disk(const NodeView& node) {
  return node.waits_for_room || (node.disk_full && node.pending_epochs == 0);
}

Tally reach_of(const ClusterView& view, const NodeView& node) {
  return tally(view, node, [&](NodeId id) { return can_talk(view, node.id, id); });
}

Nodes side_of(const ClusterView& view, NodeId node) {
  Nodes side;
  side.reserve(view.nodes.size());
  for (const NodeView& other : view.nodes) {
    if (between(view, node, other.id).flow() != Flow::kBlocked) side.push_back(other.id);
  }
  return side;
}

bool is_cut_off(const ClusterView& view, const NodeView& node) {
  const Nodes side = side_of(view, node.id);
  return !tally(view, node, [&](NodeId id) { return lists(side, id); }).is_majority();
}

std::vector<Nodes> islands_of(const ClusterView& view) {
  Nodes left;
  left.reserve(view.nodes.size());
  for (const NodeView& node : view.nodes) left.push_back(node.id);
  // Nearly always, no link is cut.
  if (!has_any_cut(view)) return {left};
  std::vector<Nodes> islands;
  while (!left.empty()) {
    Nodes& island = islands.emplace_back(1, left.front());
    for (std::size_t i = 0; i < island.size(); ++i) {
      for (const NodeId other : left) {
        if (!lists(island, other) && !are_apart(view, island[i], other)) island.push_back(other);
      }
    }
    std::sort(island.begin(), island.end());
    std::erase_if(left, [&](NodeId id) { return lists(island, id); });
  }
  return islands;
}

Strength strength_of(const ClusterView& view, const Nodes& island) {
  if (const NodeView* leader = leader_among(view, island))
    return strength_around(view, island, *leader);
  // Of two equal sides, take that of the node with the newer members.
  const auto rank = [&view](const Strength& one) {
    const NodeView& centre = *view.node(one.centre);
    const bool votes = centre.config.voters.empty() || raft::is_voter(centre.config, centre.id);
    return std::tuple(votes, one.nodes.size(), centre.applied);
  };
  Strength best{.tally = tally(view, NodeView{}, [](NodeId) { return false; })};
  for (const NodeView& node : view.nodes) {
    if (!is_up(node) || !lists(island, node.id)) continue;
    Strength own = strength_around(view, island, node);
    if (best.centre == raft::kNoNode || rank(own) > rank(best)) best = std::move(own);
  }
  return best;
}

Repair repair_between(const std::vector<sim::LinkView>& before,
                      const std::vector<sim::LinkView>& after) {
  const std::ptrdiff_t cut = count_links(after, &sim::LinkView::cut);
  if (cut < count_links(before, &sim::LinkView::cut))
    return cut == 0 ? Repair::kRestoredAll : Repair::kRestoredSome;
  const bool released =
      count_links(after, &sim::LinkView::held) < count_links(before, &sim::LinkView::held);
  return released ? Repair::kReleased : Repair::kNothing;
}

}  // namespace analysis
