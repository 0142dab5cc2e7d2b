#include "app/simulation/analysis/long_timers.h"

#include <algorithm>

namespace analysis {

sim::Duration longest_timer_in(const sim::ClusterView& view) {
  constexpr sim::Duration kLeast = sim::ticks(100), kMost = sim::ticks(30'000);
  sim::Duration longest = kLeast;
  for (const sim::NodeView& node : view.nodes)
    longest = std::max(longest, sim::ticks(2 * node.options.election_tick));
  if (!view.open_requests.empty())
    longest = std::max(longest, {sim::kMaxTimeouts * view.config.client_timeout.millis});
  return std::min(longest, kMost);
}

std::optional<std::uint64_t> client_timeout_for_elections(const sim::ClusterView& view) {
  std::uint64_t election = 0;
  for (const sim::NodeView& node : view.nodes)
    election = std::max(election, node.options.election_tick);
  // An election comes within twice that time, and a client waits for ten timeouts.
  const std::uint64_t enough = election / 4;
  if (view.config.client_timeout < sim::ticks(enough)) return enough;
  // A write takes four flights, and a slow link must not make its client try again.
  std::uint64_t usual = std::max(enough, sim::ClusterConfig().client_timeout.millis / 1000);
  for (const sim::LinkView& link : view.links)
    usual = std::max(usual, 6 * link.quality.delay.high.millis / 1000);
  return view.config.client_timeout > sim::ticks(usual) ? std::optional(usual) : std::nullopt;
}

}  // namespace analysis
