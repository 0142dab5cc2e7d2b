#include "app/presenting/offers.h"

#include <algorithm>

#include "app/simulation/analysis/stores.h"
#include "app/simulation/fact_words/labels.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"

namespace presenting {

using words::tr;

// Buttons are offered in each frame, so they look at no more requests than this.
constexpr std::size_t kMostRequestsSearched = 200;

bool is_stopped(const sim::NodeView& node) {
  return node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted;
}

bool is_paused(const sim::NodeView& node) { return node.state == sim::NodeState::kPaused; }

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

Offer compaction(const sim::ClusterView& view) {
  const sim::NodeView* const leader = view.node(view.leader);
  const bool runs = leader != nullptr && why_idle(*leader).empty();
  return {sim::Compact{view.leader}, tr("Compact"),
          runs ? "" : tr("Only a running leader can compact the logs")};
}

bool can_heal(const sim::ClusterView& view) {
  return std::any_of(view.links.begin(), view.links.end(),
                     [](const sim::LinkView& link) { return link.cut || link.held; });
}

}  // namespace presenting
