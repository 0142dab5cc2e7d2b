#include "app/presenting/offers.h"

#include <algorithm>

#include "app/presenting/bar_buttons.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace presenting {

using words::tr;

// Buttons are offered in each frame, so they look at no more requests than this.
constexpr std::size_t kMostRequestsSearched = 200;

bool is_stopped(const sim::NodeView& node) {
  return node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted;
}

bool is_paused(const sim::NodeView& node) { return node.state == sim::NodeState::kPaused; }

const sim::NodeView* node_at_work(const sim::ClusterView& view, raft::NodeId id) {
  const sim::NodeView* node = view.node(id);
  return node != nullptr && analysis::is_up(*node) ? node : nullptr;
}

std::string why_not_running(const sim::NodeView& node) {
  return is_stopped(node) ? tr("{1} is not running", words::node_label(node.id)) : "";
}

std::string why_idle(const sim::NodeView& node) {
  return is_paused(node) ? tr("{1} is paused", words::node_label(node.id)) : why_not_running(node);
}

Offer Offers::crash_or_restart() const {
  if (is_stopped(node_)) return {sim::Restart{node_.id}, tr("Restart"), "", true};
  return {sim::Crash{node_.id}, tr("Crash")};
}

Offer Offers::pause_or_resume() const {
  if (is_paused(node_)) return {sim::Resume{node_.id}, tr("Resume"), "", true};
  return {sim::Pause{node_.id}, tr("Pause"), why_not_running(node_)};
}

Offer Offers::campaign() const {
  Offer offer{sim::Campaign{node_.id}, tr("Ask for votes"), why_idle(node_)};
  if (offer.possible() && node_.role == sim::RoleName::kLeader)
    offer.why_not = tr("{1} leads already", words::node_label(node_.id));
  return offer;
}

Offer Offers::write() const {
  sim::Request put = next_write(view_);
  put.via = node_.id;
  return {put, tr("Write a value here"), why_idle(node_)};
}

std::vector<Offer> Offers::cut_or_connect() const {
  const bool cut =
      std::any_of(view_.links.begin(), view_.links.end(), [this](const sim::LinkView& link) {
        return link.cut && (link.from.node == node_.id || link.to.node == node_.id);
      });
  std::vector<Offer> offers;
  for (const sim::NodeView& other : view_.nodes) {
    if (other.id == node_.id) continue;
    const sim::Endpoint from{node_.id}, to{other.id};
    offers.push_back(cut ? Offer{sim::Mend{from, to, true}, tr("Connect"), "", true}
                         : Offer{sim::Cut{from, to, true}, tr("Cut off"), why_idle(node_)});
  }
  return offers;
}

sim::Request next_write(const sim::ClusterView& view) {
  sim::Request put;
  put.key = "x";
  // In a short run, the reads between the writes leave no gaps in the values.
  std::uint64_t before = view.requests.size();
  if (before <= kMostRequestsSearched) {
    for (const sim::RequestView& one : view.requests) {
      if (!sim::is_write(one.request.operation)) --before;
    }
  }
  // The key may have a higher value, from a folder or from a typed line.
  const auto count_on_from = [&before](const std::string& value) {
    before = std::max(before, scenario::to_number(value).value_or(0));
  };
  for (const sim::NodeView& node : view.nodes) {
    if (const kv::Row* row = analysis::stored_row(node, put.key)) count_on_from(row->value);
  }
  const std::size_t count = view.requests.size();
  for (std::size_t i = count - std::min(count, kMostRequestsSearched); i < count; ++i) {
    if (view.requests[i].request.key == put.key) count_on_from(view.requests[i].request.value);
  }
  put.value = std::to_string(before + 1);
  return put;
}

sim::Request next_read(const sim::ClusterView& view) {
  sim::Request get;
  get.operation = sim::Operation::kGet;
  get.key = "x";
  for (const sim::NodeView& node : view.nodes) {
    if (node.rows != nullptr && !node.rows->empty()) get.key = node.rows->begin()->first;
  }
  const std::size_t count = view.requests.size();
  for (std::size_t back = 1; back <= std::min(count, kMostRequestsSearched); ++back) {
    const sim::RequestView& one = view.requests[count - back];
    if (!sim::is_write(one.request.operation) || one.client >= sim::kFirstWorkloadClient) continue;
    get.key = one.request.key;
    break;
  }
  return get;
}

sim::Command cut_off(const sim::ClusterView& view, raft::NodeId node) {
  // `partition` restores all links among the other nodes.
  for (const sim::LinkView& link : view.links) {
    if (link.cut && link.from.node != node && link.to.node != node)
      return sim::Cut{{node}, {}, true};
  }
  return sim::Partition{{{node}}};
}

std::string why_not_in_dialect(const sim::ClusterView& view, const sim::Command& command) {
  const words::Phrase why = sim::why_not_in_dialect(view.config, command);
  return why.empty() ? "" : why.capitalised().text();
}

Offer compaction(const sim::ClusterView& view) {
  if (view.config.is_figure_2()) {
    const bool runs = std::any_of(view.nodes.begin(), view.nodes.end(),
                                  [](const sim::NodeView& node) { return analysis::is_up(node); });
    return {sim::Compact{}, tr("Compact"), runs ? "" : tr("No node is running")};
  }
  const bool runs = node_at_work(view, view.leader) != nullptr;
  return {sim::Compact{view.leader}, tr("Compact"),
          runs ? "" : tr("Only a running leader can compact the logs")};
}

bool can_heal(const sim::ClusterView& view) {
  return std::any_of(view.links.begin(), view.links.end(),
                     [](const sim::LinkView& link) { return link.cut || link.held; });
}

raft::NodeId free_name(const sim::ClusterView& view) {
  for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id) {
    if (view.node({id}) == nullptr) return {id};
  }
  return raft::kNoNode;
}

sim::Change changed_member(raft::ConfChangeType type, raft::NodeId node) {
  sim::Change command;
  command.change.changes.push_back({type, node});
  return command;
}

namespace {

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
  const sim::NodeView* node = view.node(quick_target(view, chosen, false));
  if (node == nullptr) return {"crash", tr("Crash"), tr("No node is running"), {}};
  return crash_or_restart_offer(*node);
}

QuickOffer quick_restart(const sim::ClusterView& view, raft::NodeId chosen) {
  const sim::NodeView* node = view.node(quick_target(view, chosen, true));
  return node == nullptr ? QuickOffer{} : crash_or_restart_offer(*node);
}

QuickOffer quick_compact(const sim::ClusterView& view) {
  const Choice choice = bar_button(view, BarButton::kCompact);
  return {"compact", choice.label, choice.what,
          choice.possible() ? std::optional(choice.commands.front()) : std::nullopt};
}

}  // namespace

const sim::NodeView* usual_node(const sim::ClusterView& view, raft::NodeId chosen) {
  if (const sim::NodeView* node = view.node(chosen)) return node;
  if (const sim::NodeView* leader = view.node(view.leader)) return leader;
  return view.nodes.empty() ? nullptr : &view.nodes.front();
}

QuickOffer request_offer(const sim::Request& request, raft::NodeId asked) {
  const bool is_known = asked != raft::kNoNode;
  const std::string name = words::node_label(asked);
  if (sim::is_read(request.operation)) {
    return {"read", tr("Read"),
            is_known ? tr("A client reads a key at {1}", name)
                     : tr("A client reads a key. It may ask other nodes before it finds a leader"),
            request};
  }
  return {"write", tr("Write"),
          is_known ? tr("A client writes a key at {1}", name)
                   : tr("A client writes a key. It may ask other nodes before it finds a leader"),
          request};
}

QuickOffer crash_or_restart_offer(const sim::NodeView& node) {
  const std::string name = words::node_label(node.id);
  if (is_stopped(node)) {
    return {"restart", tr("Restart {1}", name), tr("{1} starts again from its disk", name),
            sim::Restart{node.id}};
  }
  return {"crash", tr("Crash {1}", name),
          tr("{1} stops, and loses what its disk has not stored", name), sim::Crash{node.id}};
}

QuickOffer resume_offer(raft::NodeId node) {
  const std::string name = words::node_label(node);
  return {"resume", tr("Resume {1}", name), tr("{1} goes on where it was paused", name),
          sim::Resume{node}};
}

QuickOffer heal_offer(const sim::ClusterView& view) {
  if (!can_heal(view)) return {"heal", tr("Heal"), tr("No link is cut")};
  return {"heal", tr("Heal"), tr("Restore all links and release held messages"), sim::Heal{}};
}

QuickOffer partition_offer(const sim::ClusterView& view, raft::NodeId chosen) {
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

BarOffers bar_offers(const sim::ClusterView& view, raft::NodeId chosen) {
  // A follower would refuse the request, so only a chosen leader gets it.
  const sim::NodeView* node = node_at_work(view, chosen);
  sim::Request write = next_write(view), read = next_read(view);
  if (node != nullptr && node->role == sim::RoleName::kLeader) write.via = read.via = chosen;
  return {request_offer(write, write.via),
          request_offer(read, read.via),
          quick_crash(view, chosen),
          partition_offer(view, chosen),
          quick_compact(view),
          quick_restart(view, chosen),
          heal_offer(view)};
}

}  // namespace presenting
