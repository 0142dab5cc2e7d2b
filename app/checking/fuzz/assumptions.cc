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

bool limits_sessions(const sim::Command& command) {
  const auto* option = std::get_if<sim::SetOption>(&command);
  constexpr std::size_t kDigitsOfEnough = 3;  // no run has a hundred clients
  return option != nullptr && option->key == "session-limit" && option->value != "0" &&
         option->value.size() < kDigitsOfEnough;
}

bool may_repeat_write(const sim::Command& command) {
  if (const auto* request = std::get_if<sim::Request>(&command))
    return sim::is_write(request->operation) && request->via == raft::kNoNode;
  if (const auto* workload = std::get_if<sim::Workload>(&command)) return workload->clients > 0;
  if (const auto* link = std::get_if<sim::SetLink>(&command)) return link->duplicate.has_value();
  if (const auto* network = std::get_if<sim::SetNetwork>(&command))
    return sim::network_preset(network->preset)->duplicate.numerator > 0;
  return sim::is_one_of<sim::Duplicate>(command);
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
  const auto allow_one = [](Either& had, bool first, bool second) {
    const Either has{had.first || first, had.second || second};
    if (has.first && has.second) return false;
    had = has;
    return true;
  };
  return allow_one(leases_or_false_clocks_, read == sim::ReadMode::kLease,
                   sim::is_one_of<sim::SetClock, sim::Pause>(command)) &&
         allow_one(few_sessions_or_retries_, limits_sessions(command), may_repeat_write(command));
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

std::vector<sim::SetOption> timely_options(const sim::ClusterView& view) {
  constexpr std::uint64_t kShortestTimeout = 10;
  constexpr std::uint64_t kLongestTimeout = 100;
  constexpr std::uint64_t kFewestBytes = 16;  // of a snapshot, in a chunk and in a tick
  std::uint64_t shortest = kLongestTimeout;
  for (const sim::NodeView& node : view.nodes)
    shortest = std::min(shortest, std::max(node.options.election_tick, kShortestTimeout));
  const auto lacks_pre_vote = [](const sim::NodeView& node) { return !node.options.pre_vote; };
  const auto has_other_members = [&view](const sim::NodeView& node) {
    return node.config != view.nodes.front().config;
  };
  const bool one_interval = std::any_of(view.nodes.begin(), view.nodes.end(), lacks_pre_vote) &&
                            std::any_of(view.nodes.begin(), view.nodes.end(), has_other_members);
  std::vector<sim::SetOption> out;
  for (const sim::NodeView& node : view.nodes) {
    const sim::NodeOptions& has = node.options;
    const auto set_if = [&](bool needed, const char* key, std::uint64_t value) {
      if (needed) out.push_back({node.id, key, std::to_string(value)});
    };
    const std::uint64_t timeout =
        one_interval ? shortest : std::clamp(has.election_tick, kShortestTimeout, kLongestTimeout);
    set_if(2 * has.heartbeat_tick > shortest, "heartbeat-tick", 1);
    set_if(timeout != has.election_tick, "election-tick", timeout);
    set_if(has.snapshot_chunk < kFewestBytes, "snapshot-chunk", kFewestBytes);
    set_if(has.snapshot_rate > 0 && has.snapshot_rate < kFewestBytes, "snapshot-rate",
           kFewestBytes);
  }
  out.push_back({{}, "client-timeout", std::to_string(2 * kShortestTimeout)});
  return out;
}

}  // namespace fuzz
