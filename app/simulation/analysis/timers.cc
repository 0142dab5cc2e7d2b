#include "app/simulation/analysis/timers.h"

#include <algorithm>
#include <vector>
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"

namespace analysis {
namespace {

sim::Instant after_own_ticks(const ClusterView& view, const NodeView& node, std::uint64_t ticks) {
  const std::uint64_t millis = sim::ticks(ticks).millis * node.clock.denominator;
  return view.position.at +
         sim::Duration{(millis + node.clock.numerator - 1) / node.clock.numerator};
}

// True if the leader's heartbeats reach the node, and the node accepts them.
bool gets_heartbeats(const ClusterView& view, const NodeView& node, const NodeView& leader) {
  return is_up(leader) && leads(leader) && is_up(node) && node.id != leader.id &&
         node.term <= leader.term && raft::is_member(leader.config, node.id) &&
         is_open(view, leader.id, node.id);
}

void add_timers_of(const ClusterView& view, const NodeView& node,
                   std::vector<AwaitedTimer>& timers) {
  using enum AwaitedTimer::Kind;
  const auto& all = view.nodes;
  if (node.pending_epochs > 0) timers.push_back({kDisk, {node.id}, node.disk_busy_until});
  if (node.clock.numerator == 0) return;
  const auto lags = [&](const NodeView& other) {
    return gets_heartbeats(view, other, node) &&
           (other.term < node.term || (can_talk(view, node.id, other.id) &&
                                       (other.last < node.last || other.commit < node.commit)));
  };
  if (std::any_of(all.begin(), all.end(), lags))
    timers.push_back(
        {kHeartbeat, {node.id}, after_own_ticks(view, node, node.options.heartbeat_tick)});
  const auto resets_it = [&](const NodeView& other) { return gets_heartbeats(view, node, other); };
  const bool may_campaign =
      !leads(node) && raft::is_voter(node.config, node.id) && node.reason.empty();
  if (may_campaign && std::none_of(all.begin(), all.end(), resets_it))
    timers.push_back({kElection, {node.id}, after_own_ticks(view, node, *ticks_left(node))});
}

}  // namespace

std::optional<std::uint64_t> ticks_left(const NodeView& node) {
  if (!node.timer) return std::nullopt;
  return node.timer->elapsed < node.timer->limit ? node.timer->limit - node.timer->elapsed : 1;
}

AwaitedTimer awaited_timer(const ClusterView& view) {
  const auto matters = [&view](const sim::MessageView& message) {
    return !is_heartbeat_type(message.type) && course_of(view, message) == Course::kArrives;
  };
  if (std::any_of(view.messages.begin(), view.messages.end(), matters)) return {};
  std::vector<AwaitedTimer> timers;
  for (const NodeView& node : view.nodes) {
    if (!is_up(node)) continue;
    if (!node.timer) return {AwaitedTimer::Kind::kNotKnown};
    add_timers_of(view, node, timers);
  }
  for (const sim::RequestView& request : view.requests) {
    if (const auto wait = wait_of(view, request))
      timers.push_back({AwaitedTimer::Kind::kClient, {{}, request.client}, wait->until});
  }
  const auto first = std::min_element(timers.begin(), timers.end(),
                                      [](const auto& a, const auto& b) { return a.by < b.by; });
  return first == timers.end() ? AwaitedTimer{} : *first;
}

}  // namespace analysis
