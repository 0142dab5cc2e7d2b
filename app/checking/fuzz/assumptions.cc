#include "app/checking/fuzz/assumptions.h"

#include <algorithm>
#include <bit>
#include <optional>

#include "app/checking/experiment/script.h"

namespace fuzz {
namespace {

std::optional<sim::ReadMode> read_mode_of(const sim::Command& command) {
  if (const auto* request = std::get_if<sim::Request>(&command)) return request->read;
  if (const auto* workload = std::get_if<sim::Workload>(&command)) return workload->options.read;
  const auto* option = std::get_if<sim::SetOption>(&command);
  if (option != nullptr && option->key == "read-mode" && option->value == "lease")
    return sim::ReadMode::kLease;
  return std::nullopt;
}

// Returns how long so many ticks of the node's own clock take, in thousandths of a tick.
std::uint64_t millis_of(const sim::NodeView& node, std::uint64_t ticks) {
  return sim::ticks(ticks).millis * node.clock.denominator / node.clock.numerator;
}

bool is_minority(unsigned nodes, unsigned voters) {
  return 2 * std::popcount(nodes & voters) < std::popcount(voters) || voters == 0;
}

}  // namespace

Assumptions::Assumptions(std::uint64_t nodes)
    : voter_sets_{static_cast<Nodes>((1U << nodes) - 1)} {}

bool Assumptions::allow(const sim::Command& command, const sim::ClusterView& view) {
  if (const auto* fault = std::get_if<sim::DiskFault>(&command)) return allow_disk_fault(*fault);
  if (const auto* change = std::get_if<sim::Change>(&command))
    return allow_change(change->change, view);
  const std::optional<sim::ReadMode> read = read_mode_of(command);
  if (sim::is_one_of<sim::SetMistake>(command) || experiment::loses_disk(command) ||
      read == sim::ReadMode::kLocal) {
    return false;
  }
  const bool leases = has_leases_ || read == sim::ReadMode::kLease;
  const bool false_clocks = has_false_clocks_ || sim::is_one_of<sim::SetClock, sim::Pause>(command);
  if (leases && false_clocks) return false;
  has_leases_ = leases;
  has_false_clocks_ = false_clocks;
  return true;
}

bool Assumptions::allow_disk_fault(const sim::DiskFault& fault) {
  using sim::DiskFaultKind;
  if (fault.kind == DiskFaultKind::kLie || fault.kind == DiskFaultKind::kMisdirect) return false;
  if (!experiment::damages_data(fault.kind)) return true;
  const Nodes rotten = rotten_ | sim::node_bit(fault.node);
  const bool few = std::all_of(voter_sets_.begin(), voter_sets_.end(),
                               [rotten](Nodes voters) { return is_minority(rotten, voters); });
  if (few) rotten_ = rotten;
  return few;
}

bool Assumptions::allow_change(const raft::ConfChange& change, const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr) return false;
  const bool joint = !leader->config.outgoing.empty();
  const bool in_turn = leader->applied == leader->last && joint == change.changes.empty();
  if (!leader->options.conf_change_validation && !in_turn) return false;
  Nodes voters = 0;
  for (const sim::NodeId voter : leader->config.voters) voters |= sim::node_bit(voter);
  for (const raft::ConfChangeSingle& single : change.changes) {
    voters &= static_cast<Nodes>(~sim::node_bit(single.node));
    if (single.type == raft::ConfChangeType::kAddNode) voters |= sim::node_bit(single.node);
  }
  if (!is_minority(rotten_, voters)) return false;
  voter_sets_.push_back(voters);
  return true;
}

std::vector<sim::Command> timely_options(const sim::ClusterView& view, std::uint16_t sound) {
  // A message takes up to 0.8 ticks. A sound node's timeout also has room for the disks.
  constexpr std::uint64_t kShortestTimeout = 4;
  constexpr std::uint64_t kShortestSoundTimeout = 10;
  constexpr std::uint64_t kLongestTimeout = 100;
  constexpr std::uint64_t kFewestBytes = 16;  // of a snapshot, in a chunk and in a tick
  std::uint64_t slowest_tick = 0;
  for (const sim::NodeView& node : view.nodes)
    slowest_tick = std::max(slowest_tick, millis_of(node, 1));
  const auto timeout_of = [&](const sim::NodeView& node) {
    const bool is_sound = (sound & sim::node_bit(node.id)) != 0;
    const std::uint64_t least = is_sound ? kShortestSoundTimeout : kShortestTimeout;
    std::uint64_t timeout = std::clamp(node.options.election_tick, least, kLongestTimeout);
    while (millis_of(node, timeout) < std::max(sim::ticks(least).millis, 2 * slowest_tick))
      ++timeout;
    return timeout;
  };
  std::uint64_t shortest = UINT64_MAX;
  for (const sim::NodeView& node : view.nodes)
    shortest = std::min(shortest, millis_of(node, timeout_of(node)));
  std::vector<sim::Command> out;
  for (const sim::NodeView& node : view.nodes) {
    const sim::NodeOptions& has = node.options;
    const auto set_if = [&](bool needed, const char* key, std::uint64_t value) {
      if (needed) out.emplace_back(sim::SetOption{node.id, key, std::to_string(value)});
    };
    const std::uint64_t timeout = timeout_of(node);
    set_if(2 * millis_of(node, has.heartbeat_tick) > shortest, "heartbeat-tick", 1);
    set_if(timeout != has.election_tick, "election-tick", timeout);
    if (node.state == sim::NodeState::kUp && node.timer->limit > 2 * timeout)
      out.emplace_back(sim::SetTimer{node.id, timeout});
    set_if(has.snapshot_chunk < kFewestBytes, "snapshot-chunk", kFewestBytes);
    set_if(has.snapshot_rate > 0 && has.snapshot_rate < kFewestBytes, "snapshot-rate",
           kFewestBytes);
    set_if(has.apply_latency > sim::ticks(1) && has.max_committed_size > 0, "max-committed-size",
           0);
  }
  return out;
}

std::uint64_t longest_timeout(const sim::ClusterView& view) {
  std::uint64_t longest = 0;
  for (const sim::NodeView& node : view.nodes) {
    const sim::NodeOptions& has = node.options;
    if (node.state != sim::NodeState::kUp) continue;
    longest = std::max(longest, millis_of(node, has.election_tick) + has.sync_latency.millis);
  }
  return longest / sim::ticks(1).millis;
}

}  // namespace fuzz
