#include "app/explaining/why/repairs.h"

#include <algorithm>

#include "app/explaining/why/logs.h"
#include "app/simulation/scenario/print.h"
#include "app/support/words/lists.h"

namespace why {
namespace {

// With more held links than this, one `heal` is easier to follow.
constexpr std::size_t kMostReleases = 3;

void add_repairs(const NodeView& node, sim::Instant now, std::vector<Repair>& repairs) {
  const NodeId id = node.id;
  if (!node.disk_faults.empty()) {
    repairs.push_back(
        {{sim::DiskFault{id, sim::DiskFaultKind::kOk}}, phrase("repair {1}'s disk", id)});
  }
  if (node.options.sync_latency > sim::kHealthyDelay) {
    const std::string usual = sim::short_text(sim::NodeOptions().sync_latency);
    repairs.push_back(
        {{sim::SetOption{id, "sync-latency", usual}}, phrase("speed up {1}'s disk", id)});
  }
  if (node.options.apply_latency > sim::kHealthyDelay) {
    repairs.push_back(
        {{sim::SetOption{id, "apply-latency", "0"}}, phrase("speed up {1}'s state machine", id)});
  }
  if (node.clock != sim::Ratio{1, 1})
    repairs.push_back({{sim::SetClock{id, {1, 1}}}, phrase("correct {1}'s clock", id)});
  if (node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted) {
    repairs.push_back({{sim::Restart{id}}, phrase("restart {1}", id)});
    return;
  }
  if (node.state == sim::NodeState::kPaused)
    repairs.push_back({{sim::Resume{id}}, phrase("resume {1}", id)});
  if (node.trap) {
    // Only a crash removes a trap.
    repairs.push_back({{sim::Crash{id, sim::Lose::kNothing}, sim::Restart{id}},
                       phrase("switch {1} off and on", id)});
  } else if (node.pending_epochs > 0 && node.disk_busy_until > now + sim::kHealthyDelay) {
    repairs.push_back({std::vector<sim::Command>(node.pending_epochs, sim::Sync{id}),
                       phrase("let {1}'s disk finish its writes", id)});
  }
}

bool seeks_the_lead(const NodeView& node) {
  return node.role == sim::RoleName::kLeader || node.role == sim::RoleName::kCandidate ||
         node.role == sim::RoleName::kPreCandidate;
}

// True if only writes that are still under way make the voter's log newer than the node's.
bool is_newer_only_in_memory(const Moment& moment, const NodeView& voter, const NodeView& node) {
  return is_up(voter) && std::pair(term_at(moment, voter, voter.durable), voter.durable) <=
                             std::pair(term_at(moment, node, node.last), node.last);
}

}  // namespace

std::vector<Repair> repairs_for(const sim::ClusterView& view, bool for_client) {
  std::vector<Repair> repairs;
  bool cut = for_client, poor = false;
  for (const sim::LinkView& link : view.links) {
    cut = cut || link.cut;
    poor = poor || link.quality.loss.numerator != 0 || link.quality.delay.high > sim::kHealthyDelay;
    if (!link.held) continue;
    repairs.push_back({{sim::Release{link.from, link.to}},
                       phrase("release the messages from {1} to {2}", scenario::print(link.from),
                              scenario::print(link.to))});
  }
  const bool many = repairs.size() > kMostReleases;
  if (many) repairs.clear();
  if (cut || many) repairs.push_back({{sim::Heal{}}, phrase("heal the network")});
  if (poor)
    repairs.push_back({{sim::SetNetwork{"lan"}}, phrase("make the links fast and reliable")});
  for (const NodeView& node : view.nodes) add_repairs(node, view.position.at, repairs);
  return repairs;
}

std::optional<std::vector<Repair>> shelter_for(const Moment& moment, const NodeView& node) {
  std::vector<NodeId> inside;
  const auto is_inside = [&](NodeId id) {
    return std::count(inside.begin(), inside.end(), id) != 0;
  };
  for (const NodeView& other : moment.view.nodes) {
    if (!has_newer_log(other, node)) inside.push_back(other.id);
  }
  // A candidate may win before the node does, so it stays outside unless its vote is needed.
  for (const NodeView& other : moment.view.nodes) {
    const auto is_inside_without_it = [&](NodeId id) { return id != other.id && is_inside(id); };
    if (other.id != node.id && seeks_the_lead(other) &&
        !shortfall(node.config, is_inside_without_it))
      std::erase(inside, other.id);
  }
  if (inside.size() == moment.view.nodes.size()) return std::nullopt;
  std::vector<Repair> repairs;
  for (const NodeView& other : moment.view.nodes) {
    if (!shortfall(node.config, is_inside)) break;
    if (is_inside(other.id) || !is_newer_only_in_memory(moment, other, node)) continue;
    inside.push_back(other.id);
    repairs.push_back({{sim::Crash{other.id}, sim::Restart{other.id}},
                       phrase("crash and restart {1} during its write", other.id)});
  }
  if (shortfall(node.config, is_inside)) return std::nullopt;
  std::sort(inside.begin(), inside.end());
  repairs.push_back({{sim::Partition{{inside}}},
                     phrase("cut off {1} from the other nodes", words::node_list(inside))});
  return repairs;
}

}  // namespace why
