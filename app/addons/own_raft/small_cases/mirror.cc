#include "app/addons/own_raft/small_cases/mirror.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace small_cases {
namespace {

using words::phrase;

std::optional<Breach> follow_snapshot(Mirror& mirror, raft::Index index) {
  NodeState& node = mirror.state;
  if (index <= node.applied) {
    return Breach{"installs-old-snapshot", "§7",
                  phrase("{1} installs a snapshot up to entry {2}, although it has applied entry "
                         "{3}; ignore a snapshot that brings nothing new",
                         node.id, index, node.applied)};
  }
  if (!mirror.offered || mirror.offered->message.snapshot->index != index) {
    return Breach{"installs-unknown-snapshot", "§7",
                  phrase("{1} installs a snapshot up to entry {2}, which it has not received",
                         node.id, index)};
  }
  NodeState::Log log = *mirror.offered->sender.log;
  log.resize(index.value);
  node.log = std::make_shared<const NodeState::Log>(std::move(log));
  node.snapshot = node.applied = mirror.handed = index;
  node.may_have_cut = false;
  return std::nullopt;
}

std::optional<Breach> follow_entries(NodeState& node, const NodeState::Log& entries) {
  const raft::Index first = entries.front()->index;
  if (first <= node.snapshot) {
    return Breach{"writes-before-log", "§7",
                  phrase("{1} stores entry {2}, although its log begins after entry {3}", node.id,
                         first, node.snapshot)};
  }
  NodeState::Log log = *node.log;
  log.resize(std::min(node.last().value, first.value - 1));
  for (const raft::EntryPtr& entry : entries) {
    if (entry->index.value != log.size() + 1) {
      return Breach{"gap-in-log", "§5.3",
                    phrase("{1} stores entry {2} right after entry {3}; the indexes of a log must "
                           "be consecutive",
                           node.id, entry->index, log.size())};
    }
    log.push_back(entry);
  }
  node.log = std::make_shared<const NodeState::Log>(std::move(log));
  node.may_have_cut = false;
  return std::nullopt;
}

std::optional<Breach> follow_applied(Mirror& mirror, const raft::Entry& entry) {
  NodeState& node = mirror.state;
  // After a restart, a core may hand out its committed entries once more.
  if (entry.index <= mirror.handed || entry.index > raft::next_index(node.applied)) {
    return Breach{
        "applies-out-of-order", "§5.3",
        phrase("{1} applies entry {2} after entry {3}; a node applies each entry once, in order",
               node.id, entry.index, node.applied)};
  }
  if (entry.index > node.last() || entry != *(*node.log)[entry.index.value - 1]) {
    return Breach{"applies-unstored", "§5.3",
                  phrase("{1} applies entry {2}:{3}, which is not in its stored log", node.id,
                         entry.index, entry.term)};
  }
  mirror.handed = entry.index;
  node.applied = std::max(node.applied, entry.index);
  return std::nullopt;
}

void follow_status(Mirror& mirror, const own::Answer& answer) {
  NodeState& node = mirror.state;
  const raft::Term term = node.term;
  if (answer.ready && answer.ready->hard_state) {
    node.stored = *answer.ready->hard_state;
    node.term = node.stored.term;
    node.vote = node.stored.vote;
  }
  const own::OwnStatus status = answer.status.value_or(own::OwnStatus{});
  node.term = status.term.value_or(node.term);
  node.vote = status.vote.value_or(node.vote);
  node.leader = status.leader.value_or(node.leader);
  node.role = status.role.value_or(node.role);
  // By figure 2, a late append may lower a commit index. Those entries stay committed.
  node.commit = std::max(node.commit, status.commit.value_or(node.stored.commit));
  if (answer.status) node.progress = status.progress;
  mirror.tells_role = mirror.tells_role || status.role;
  if (mirror.tells_role) return;
  if (node.term != term) node.role = raft::Role::kFollower;
  if (!answer.ready) return;
  for (const raft::Message& message : answer.ready->messages) {
    if (message.term != node.term) continue;
    const bool follows = message.type == raft::MessageType::kAppendReply ||
                         message.type == raft::MessageType::kHeartbeatReply;
    if (follows && !node.leads()) node.role = raft::Role::kFollower;
    if (message.type == raft::MessageType::kVote && !node.leads())
      node.role = raft::Role::kCandidate;
    if (is_from_leader({.message = message})) node.role = raft::Role::kLeader;
  }
}

}  // namespace

std::optional<Breach> follow(Mirror& mirror, const own::Answer& answer, Case& one) {
  follow_status(mirror, answer);
  if (!answer.ready) return std::nullopt;
  const own::OwnReady& ready = *answer.ready;
  NodeState& node = mirror.state;
  if (ready.disk) node.disk = ready.disk;
  if (ready.snapshot) {
    if (auto breach = follow_snapshot(mirror, ready.snapshot->index)) return breach;
  }
  if (!ready.entries.empty()) {
    if (auto breach = follow_entries(node, ready.entries)) return breach;
  }
  for (const raft::EntryPtr& entry : ready.committed) {
    if (auto breach = follow_applied(mirror, *entry)) return breach;
    one.applied.push_back(entry);
  }
  node.commit = std::max(node.commit, node.applied);
  return std::nullopt;
}

}  // namespace small_cases
