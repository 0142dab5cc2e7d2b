#include "app/checking/fuzz/nemesis.h"

#include <algorithm>
#include <string>

#include "app/checking/fuzz/healing.h"
#include "app/simulation/analysis/nodes.h"

namespace fuzz {

using raft::NodeId;

Nemesis::Nemesis(session::Session& session, const Plan& plan)
    : session_(session),
      plan_(plan),
      rng_(plan.config.seed, static_cast<std::uint64_t>(Stream::kTroubles)) {
  for (const auto& [kind, weight] : plan.troubles) weights_ += weight;
  // Wait a little, so that most runs begin with a leader.
  const std::uint64_t begin = rng_.below(40);
  next_trouble_ = session.position().at + sim::ticks(begin);
}

bool Nemesis::run_until(sim::Instant end) {
  while (true) {
    sim::Instant next = next_trouble_;
    for (const Due& due : due_) next = std::min(next, due.at);
    if (next >= end) return run_safely(session_, end);
    if (!run_safely(session_, next)) return false;
    act();
  }
}

void Nemesis::act() {
  const sim::Instant now = session_.position().at;
  for (std::size_t i = 0; i < due_.size();) {
    if (due_[i].at > now) {
      ++i;
      continue;
    }
    const Due due = due_[i];
    due_.erase(due_.begin() + static_cast<std::ptrdiff_t>(i));
    finish(due);
  }
  if (next_trouble_ > now) return;
  begin_trouble();
  const std::uint64_t pause = rng_.between(plan_.pause.low.millis, plan_.pause.high.millis);
  next_trouble_ = now + sim::Duration{std::max<std::uint64_t>(pause / 1000, 1) * 1000};
}

void Nemesis::finish(const Due& due) {
  if (!due.trap || session_.view().node(std::get<sim::Crash>(due.command).node)->trap)
    issue(due.command);
}

void Nemesis::begin_trouble() {
  if (weights_ == 0) return;
  std::uint64_t drawn = rng_.below(weights_);
  for (const auto& [kind, weight] : plan_.troubles) {
    if (drawn < weight) return (this->*kind)();
    drawn -= weight;
  }
}

void Nemesis::crash() {
  const NodeId node = leader_or_any();
  const bool gentle = rng_.chance(1, 5);
  issue(sim::Crash{node, gentle ? sim::Lose::kNothing : sim::Lose::kUnsynced}, sim::Restart{node});
}

void Nemesis::power_cut() {
  for (const NodeId node : in_some_order()) {
    if (issue(sim::Crash{node})) later(sim::Restart{node}, some_time());
  }
}

void Nemesis::last_word() {
  if (rng_.chance(1, 3)) {
    // Crash the sender of a message that is still in flight.
    std::vector<NodeId> speakers;
    for (const sim::MessageView& message : session_.view().messages) {
      if (message.from.client == 0) speakers.push_back(message.from.node);
    }
    if (speakers.empty()) return;
    const NodeId node = speakers[rng_.below(speakers.size())];
    if (issue(sim::Crash{node})) later(sim::Restart{node}, {rng_.between(100, 3000)});
    return;
  }
  // Crash a candidate with a slow disk while the votes are on their way, and let it start another
  // election as soon as it is back. With check-quorum, the others vote for it only after their
  // leader has been gone for a while.
  const NodeId node = any_node();
  const NodeId leader = session_.view().leader;
  const bool leader_goes = plan_.config.options[node.value - 1].check_quorum &&
                           leader != raft::kNoNode && leader != node;
  const std::uint64_t timeout =
      leader_goes ? plan_.config.options[node.value - 1].election_tick * 1000 : 0;
  const std::uint64_t asked = timeout + rng_.between(1500, 6000);
  const std::uint64_t crashed = asked + rng_.between(500, 3000);
  const std::uint64_t back = crashed + rng_.between(10, 500);
  const std::uint64_t again = back + rng_.between(1, 300);
  const auto latency = [node](const sim::Duration& of) {
    return sim::SetOption{node, "sync-latency", sim::short_text(of)};
  };
  if (!issue(latency({crashed + 1000}))) return;
  if (leader_goes) {
    later(sim::Crash{leader}, {asked - timeout});
    later(sim::Restart{leader}, {again + rng_.between(5000, 20000)});
  }
  later(sim::Campaign{node}, {asked});
  later(sim::Crash{node}, {crashed});
  later(sim::Restart{node}, {back});
  later(latency(plan_.config.options[node.value - 1].sync_latency), {back});
  later(sim::Campaign{node}, {again});
}

void Nemesis::slow_apply() {
  const NodeId node = leader_or_any();
  const auto latency = [node](const sim::Duration& of) {
    return sim::SetOption{node, "apply-latency", sim::short_text(of)};
  };
  const sim::Duration changed{rng_.chance(1, 5) ? 0 : rng_.between(3000, 40000)};
  issue(latency(changed), latency(plan_.config.options[node.value - 1].apply_latency));
  if (rng_.chance(1, 3)) return;
  // A new leader's rows may lack writes that the old leader has answered. The workload's clients
  // soon all wait for their own writes, so other clients read.
  std::uint64_t in = rng_.between(4000, 15000);
  later(sim::Transfer{node}, {in});
  sim::Request read;
  read.operation = sim::Operation::kGet;
  read.via = node;
  if (plan_.workload.options.read == sim::ReadMode::kLease) read.read = sim::ReadMode::kLease;
  for (int i = 0; i < 3; ++i) {
    read.key = "k" + std::to_string(rng_.below(plan_.workload.options.keys));
    in += rng_.between(2000, 5000);
    later(read, {in});
  }
}

void Nemesis::trap() {
  using sim::CrashPoint;
  sim::Crash crash{any_node()};
  crash.at = pick(rng_, {CrashPoint::kBeforeSync, CrashPoint::kBeforeSync, CrashPoint::kAfterSync,
                         CrashPoint::kMidApply, CrashPoint::kSnapshotChunk, CrashPoint::kIo});
  const bool counted = crash.at == CrashPoint::kSnapshotChunk || crash.at == CrashPoint::kIo;
  if (counted) crash.nth = rng_.between(1, crash.at == CrashPoint::kIo ? 40 : 3);
  if (rng_.chance(1, 6)) crash.lose = sim::Lose::kNothing;
  if (!issue(crash)) return;
  // If the node does not reach the crash point within kTrapPatience, that counts as a failed
  // expectation. So crash the node shortly before that time is up.
  const std::uint64_t patience = sim::kTrapPatience.millis - 1000;
  const std::uint64_t back = patience + some_time().millis;
  later(sim::Crash{crash.node}, {patience}, true);
  later(sim::Restart{crash.node}, some_time());
  later(sim::Restart{crash.node}, {back});
}

void Nemesis::pause() {
  const NodeId node = leader_or_any();
  issue(sim::Pause{node}, sim::Resume{node});
}

void Nemesis::partition() {
  std::vector<NodeId> nodes = in_some_order();
  const NodeId alone = leader_or_any();
  const bool one = rng_.chance(1, 3);
  std::vector<std::vector<NodeId>> groups(one ? 1 : rng_.between(1, 2));
  for (const NodeId node : nodes) {
    const std::uint64_t group = one ? (node == alone ? 0 : 1) : rng_.below(groups.size() + 1);
    // The nodes that are in no listed group form one more group.
    if (group < groups.size()) groups[group].push_back(node);
  }
  std::erase_if(groups, [](const auto& group) { return group.empty(); });
  if (groups.empty()) return;
  for (auto& group : groups) std::sort(group.begin(), group.end());
  issue(sim::Partition{groups}, sim::Heal{});
}

void Nemesis::cut() {
  const std::vector<NodeId> nodes = in_some_order();
  if (nodes.size() < 2) return;
  const sim::Endpoint from{rng_.chance(1, 2) ? leader_or_any() : nodes[0]};
  const sim::Endpoint to{nodes[0] == from.node ? nodes[1] : nodes[0]};
  const bool both = rng_.chance(1, 3);
  issue(sim::Cut{from, to, both}, sim::Mend{from, to, both});
}

void Nemesis::mesh() {
  const std::vector<NodeId> nodes = in_some_order();
  const bool star = rng_.chance(1, 2);
  sim::LinksOnly mesh;
  for (std::size_t i = 1; i < nodes.size(); ++i) {
    const NodeId other = star ? nodes[0] : nodes[i - 1];
    mesh.links.emplace_back(std::min(other, nodes[i]), std::max(other, nodes[i]));
  }
  issue(mesh, sim::Heal{});
}

void Nemesis::link() {
  const std::vector<NodeId> nodes = in_some_order();
  if (nodes.size() < 2) return;
  sim::SetLink link{{nodes[0]}, {nodes[1]}, {}, {}, {}};
  const std::uint64_t kind = rng_.below(3);
  const std::uint64_t slow = rng_.between(2, 12);
  if (kind == 0) link.delay = sim::DelayRange{{200}, sim::ticks(slow)};
  if (kind == 1) link.loss = sim::Ratio{1, slow / 2 + 1};
  if (kind == 2) link.duplicate = sim::Ratio{1, 2};
  issue(link, sim::SetNetwork{plan_.network});
}

void Nemesis::hold() {
  const std::vector<NodeId> nodes = in_some_order();
  if (nodes.size() < 2) return;
  const sim::Endpoint from{nodes[0]};
  const sim::Endpoint to{nodes[1]};
  issue(sim::Hold{from, to}, sim::Release{from, to});
}

void Nemesis::message() {
  const sim::ClusterView& view = session_.view();
  if (view.messages.empty()) return;
  const sim::MessageView& chosen = view.messages[rng_.below(view.messages.size())];
  // Select the message by type and position, because its id changes when shrinking removes earlier
  // commands.
  sim::MessageSelector selector{0, std::string(chosen.type), chosen.from, chosen.to, 0};
  for (const sim::MessageView& other : view.messages) {
    const bool alike =
        other.type == chosen.type && other.from == chosen.from && other.to == chosen.to;
    if (alike && other.id <= chosen.id) ++selector.nth;
  }
  const std::uint64_t by = rng_.between(1, 30);
  const std::uint64_t kind = rng_.below(4);
  if (kind == 0) issue(sim::Drop{selector});
  if (kind == 1) issue(sim::Duplicate{selector});
  if (kind == 1 || kind == 2) issue(sim::DelayBy{selector, sim::ticks(by)});
  if (kind == 3) issue(sim::Deliver{selector});
}

void Nemesis::duel() {
  const std::vector<NodeId> nodes = in_some_order();
  const std::size_t count = std::min<std::size_t>(nodes.size(), rng_.between(1, 3));
  const std::uint64_t in = rng_.between(1, 3);
  for (std::size_t i = 0; i < count; ++i) issue(sim::SetTimer{nodes[i], in});
}

void Nemesis::read_index() {
  sim::Request request;
  request.operation = sim::Operation::kReadIndex;
  request.via = any_node();
  issue(request);
}

void Nemesis::clock() {
  constexpr sim::Ratio kRates[] = {{1, 2}, {2, 3}, {9, 10}, {10, 9}, {3, 2}, {2, 1}};
  const NodeId node = any_node();
  issue(sim::SetClock{node, kRates[rng_.below(std::size(kRates))]}, sim::SetClock{node, {1, 1}});
}

void Nemesis::change() {
  const raft::ConfState* members = session_.view().members();
  if (members == nullptr) return;
  raft::ConfChange change;
  if (!members->outgoing.empty() && !members->auto_leave) {  // end the joint configuration first
    issue(sim::Change{change});
    return;
  }
  constexpr std::uint64_t kLastNode = 7;
  std::uint64_t voters = members->voters.size();
  const std::uint64_t count = rng_.chance(1, 3) ? rng_.between(2, 3) : 1;
  std::vector<NodeId> named;
  for (std::uint64_t i = 0; i < count; ++i) {
    const NodeId node{rng_.between(1, kLastNode)};
    if (analysis::lists(named, node)) continue;
    named.push_back(node);
    const bool votes = analysis::lists(members->voters, node);
    const bool learner = rng_.chance(1, 4);
    raft::ConfChangeSingle single{raft::ConfChangeType::kAddNode, node};
    if (votes || analysis::lists(members->learners, node)) {
      if (votes && voters <= 3) continue;  // with fewer voters, one crash would cost the majority
      if (votes || learner) {
        single.type =
            learner ? raft::ConfChangeType::kAddLearner : raft::ConfChangeType::kRemoveNode;
      }
      if (votes) --voters;
    } else if (learner) {
      single.type = raft::ConfChangeType::kAddLearner;
    }
    change.changes.push_back(single);
  }
  if (change.changes.empty()) return;
  const bool first_version = change.changes.size() == 1 && rng_.chance(1, 4);
  if (!first_version && rng_.chance(1, 4)) {
    change.transition =
        rng_.chance(1, 2) ? raft::ConfTransition::kImplicit : raft::ConfTransition::kExplicit;
  }
  issue(sim::Change{change, first_version});
}

void Nemesis::rot() {
  const NodeId node = fragile_node();
  const sim::NodeView* view = session_.view().node(node);
  sim::DiskFault fault{node};
  const std::uint64_t kind = rng_.below(4);
  if (kind < 2 && view->last >= view->first) {
    fault.kind = sim::DiskFaultKind::kRotLog;
    fault.index = rng_.between(view->first.value, view->last.value);
  } else if (kind == 2 || view->rows->empty()) {
    fault.kind = sim::DiskFaultKind::kRotVote;
  } else {
    fault.kind = sim::DiskFaultKind::kRotKv;
    const std::uint64_t which = rng_.below(view->rows->size());
    fault.key = std::next(view->rows->begin(), static_cast<std::ptrdiff_t>(which))->first;
  }
  if (!issue(fault)) return;
  // Restart the node, because it notices the damage only when it reads its disk. Otherwise a leader
  // would keep leading while the liveness check counts it as unhealthy.
  issue(sim::Crash{node}, sim::Restart{node});
}

void Nemesis::misdirect() {
  sim::DiskFault fault{fragile_node(), sim::DiskFaultKind::kMisdirect};
  fault.after = rng_.below(6);
  issue(fault);
}

void Nemesis::disk_error() {
  using sim::DiskFaultKind;
  sim::DiskFault fault{any_node()};
  fault.kind = pick(rng_, {DiskFaultKind::kWriteError, DiskFaultKind::kSyncError,
                           DiskFaultKind::kSyncError, DiskFaultKind::kReadError});
  const std::uint64_t after = rng_.below(12);
  if (fault.kind != DiskFaultKind::kReadError) fault.after = after;
  fault.always = rng_.chance(1, 3);
  if (!issue(fault)) return;
  const sim::Duration end = some_time();
  later(sim::DiskFault{fault.node, DiskFaultKind::kOk}, end);
  later(sim::Restart{fault.node}, end);
}

void Nemesis::full_disk() {
  sim::DiskFault fault{leader_or_any(), sim::DiskFaultKind::kFull};
  if (rng_.chance(1, 2)) {
    fault.kind = sim::DiskFaultKind::kFullAt;
    const std::uint64_t room = rng_.below(20);
    fault.bytes = session_.view().node(fault.node)->disk_bytes + 4096 * room;
  }
  issue(fault, sim::DiskFault{fault.node, sim::DiskFaultKind::kOk});
}

void Nemesis::issue(const sim::Command& command, const sim::Command& after) {
  const sim::Duration time = some_time();
  if (issue(command)) later(after, time);
}

void Nemesis::later(const sim::Command& command, sim::Duration in, bool trap) {
  due_.push_back({session_.position().at + in, command, trap});
}

// Returns whole ticks, which are easier to read.
sim::Duration Nemesis::some_time() {
  return sim::ticks(
      rng_.between(plan_.lasting.low.millis / 1000, plan_.lasting.high.millis / 1000));
}

NodeId Nemesis::any_node() {
  const auto& nodes = session_.view().nodes;
  return nodes[rng_.below(nodes.size())].id;
}

NodeId Nemesis::fragile_node() { return plan_.fragile[rng_.below(plan_.fragile.size())]; }

NodeId Nemesis::leader_or_any() {
  const NodeId any = any_node();
  const NodeId leader = session_.view().leader;
  return leader != raft::kNoNode && rng_.chance(1, 2) ? leader : any;
}

std::vector<NodeId> Nemesis::in_some_order() {
  std::vector<NodeId> out;
  for (const sim::NodeView& node : session_.view().nodes) out.push_back(node.id);
  for (std::size_t i = out.size(); i > 1; --i) std::swap(out[i - 1], out[rng_.below(i)]);
  return out;
}

}  // namespace fuzz
