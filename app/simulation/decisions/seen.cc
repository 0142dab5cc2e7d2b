#include "app/simulation/decisions/seen.h"

#include "app/simulation/cluster/view.h"
#include "kv/server.h"
#include "raft/raft.h"

namespace decisions {
namespace {

// A stored log may name a former member that no cluster of ours can have.
bool has_place(raft::NodeId node) { return node.value >= 1 && node.value <= sim::kMaxNodes; }

void add_node(NodeSet& set, raft::NodeId node) {
  if (has_place(node)) set |= sim::node_bit(node);
}

template <class Peers>
void see_progress(const Peers& peers, raft::NodeId subject, Seen& seen) {
  for (const auto& [id, peer] : peers) {
    if (has_place(id)) seen.matches.at(id.value - 1) = peer.match;
    if (peer.recently_active && id != seen.node) add_node(seen.active, id);
    if (id == subject) seen.next = peer.next;
  }
}

void see_peers(const raft::Raft& core, raft::NodeId subject, Seen& seen) {
  seen.voters = set_of(core.members().voters);
  seen.outgoing = set_of(core.members().outgoing);
  seen.learners = set_of(core.members().learners);
  for (const auto& [voter, granted] : core.votes())
    add_node(granted ? seen.granted : seen.refused, voter);
  see_progress(core.progress(), subject, seen);
}

void see_fresh_entry(const raft::RaftLog& log, const raft::Message& append, Seen& seen) {
  for (const raft::EntryPtr& entry : append.entries) {
    if (log.matches(entry->index, entry->term)) continue;
    seen.fresh = entry->index;
    seen.fresh_term = entry->term;
    if (entry->index <= log.last_index()) seen.term_there = log.term_or_zero(entry->index);
    return;
  }
}

// Adds what only this rule compares.
void see_operands(const raft::RuleCheck& check, Seen& seen) {
  using enum raft::Rule;
  const raft::RaftLog& log = check.core.log();
  const raft::Config& config = check.core.config();
  const raft::Rule rule = check.rule;
  seen.limit = rule == kHeartbeatDue         ? config.heartbeat_tick
               : rule == kTooMuchUncommitted ? config.max_uncommitted_size
                                             : config.election_tick;
  if (rule == kConflict || rule == kNewEntries) see_fresh_entry(log, *check.subject.message, seen);
  if (rule == kPreviousDiffers && seen.message.index <= seen.last)
    seen.term_there = log.term_or_zero(seen.message.index);
  if (rule == kOwnTerm) {
    seen.term_there = log.term_or_zero({seen.number});
    seen.fresh = raft::next_index(seen.commit);
    seen.fresh_term = log.term_or_zero(seen.fresh);
  }
  if (rule == kNoCommitInTerm) seen.term_there = log.term_or_zero(seen.commit);
  if (rule == kLeaseHolds) seen.lease_age = check.core.lease_age();
}

}  // namespace

NodeSet set_of(const std::vector<raft::NodeId>& nodes) {
  NodeSet set = 0;
  for (const raft::NodeId node : nodes) add_node(set, node);
  return set;
}

std::vector<raft::NodeId> nodes_in(NodeSet set) {
  std::vector<raft::NodeId> nodes;
  for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id) {
    if ((set & sim::node_bit({id})) != 0) nodes.push_back({id});
  }
  return nodes;
}

MessageHead head_of(const raft::Message& message) {
  MessageHead head{message.type,   message.reject,      message.from,
                   message.term,   message.log_term,    message.index,
                   message.commit, message.reject_hint, message.entries.size()};
  if (message.snapshot) {
    head.index = message.snapshot->index;
    head.log_term = message.snapshot->term;
  }
  return head;
}

raft::Index Seen::match_of(raft::NodeId peer) const {
  return has_place(peer) ? matches.at(peer.value - 1) : raft::Index{};
}

Seen seen_by(const raft::RuleCheck& check) {
  const raft::Raft& core = check.core;
  const raft::RaftLog& log = core.log();
  Seen seen;
  seen.node = core.config().id;
  seen.dialect = core.config().dialect;
  seen.role = core.role();
  seen.leader = core.leader();
  seen.vote = core.vote();
  seen.term = core.term();
  seen.first = log.first_index();
  seen.last = log.last_index();
  seen.commit = log.committed();
  seen.applied = log.applied();
  seen.number = check.subject.number;
  if (check.subject.message != nullptr) seen.message = head_of(*check.subject.message);
  seen.last_term = log.last_term();
  seen.waited = core.timer().elapsed;
  seen.timeout = core.timer().limit;
  seen.transferee = core.transferee();
  seen.barred_by = core.barred_by();
  seen.damaged = log.damaged();
  seen.installing = log.pending_snapshot() != nullptr;
  see_peers(core, check.subject.message ? seen.message.from : raft::NodeId{seen.number}, seen);
  see_operands(check, seen);
  return seen;
}

Seen seen_by(const kv::RuleCheck& check) {
  const kv::Core& core = check.server.raft();
  Seen seen;
  seen.node = core.id();
  seen.dialect = check.server.dialect();
  seen.role = core.role();
  seen.leader = core.leader();
  seen.vote = core.vote();
  seen.term = core.term();
  seen.first = core.first_index();
  seen.last = core.last_index();
  seen.commit = core.commit();
  seen.applied = check.server.applied();
  seen.number = check.first;
  seen.second = check.second;
  if (check.rule == kv::Rule::kOtherConfig) seen.limit = check.server.store().conf_version();
  if (check.rule == kv::Rule::kLogTooLong) {
    seen.limit = check.server.options().log_gc_count;
    see_progress(core.status().progress, raft::kNoNode, seen);
  }
  return seen;
}

}  // namespace decisions
