// Creates facts from the core's decisions and from the events around them.
#include "app/simulation/cluster/fact.h"

#include <utility>

#include "app/simulation/cluster/cluster_state.h"

namespace sim {
namespace {

FactKind kind_of(raft::EventKind kind) {
  switch (kind) {
    case raft::EventKind::kTermChanged:
      return FactKind::kTerm;
    case raft::EventKind::kRoleChanged:
      return FactKind::kRole;
    case raft::EventKind::kVoteGranted:
    case raft::EventKind::kVoteRefused:
      return FactKind::kVote;
    case raft::EventKind::kAppended:
      return FactKind::kAppend;
    case raft::EventKind::kTruncated:
      return FactKind::kTruncate;
    case raft::EventKind::kCommitAdvanced:
      return FactKind::kCommit;
    case raft::EventKind::kDurable:
      return FactKind::kDurable;
    case raft::EventKind::kSnapshotRestored:
      return FactKind::kSnapshot;
    case raft::EventKind::kConfigChanged:
      return FactKind::kConfig;
    case raft::EventKind::kVoteCounted:
    case raft::EventKind::kAppendRefused:
    case raft::EventKind::kCommitHeld:
    case raft::EventKind::kProgressChanged:
    case raft::EventKind::kProgressLowered:
    case raft::EventKind::kSnapshotSent:
    case raft::EventKind::kMessageIgnored:
    case raft::EventKind::kProposalDropped:
    case raft::EventKind::kTransferStarted:
    case raft::EventKind::kTransferAborted:
    case raft::EventKind::kReadConfirmed:
    case raft::EventKind::kHalted:
      break;
  }
  return FactKind::kNote;
}

}  // namespace

Fact core_fact(NodeId node, const raft::Event& event) {
  Fact fact;
  fact.kind = kind_of(event.kind);
  fact.node = node;
  fact.core = event;
  fact.has_core = true;
  return fact;
}

std::uint64_t Cluster::State::tell(Fact& fact) {
  const std::uint64_t id = next_fact++;
  if (sink == nullptr) return id;
  fact.id = id;
  fact.event = events;
  fact.at = now;
  const NodeSlot* const slot = fact.node == raft::kNoNode ? nullptr : &node(fact.node);
  if (slot != nullptr && slot->server) {
    const kv::Server& server = *slot->server;
    const kv::Core& core = server.raft();
    fact.term = core.term();
    fact.role = core.role();
    fact.vote = core.vote();
    fact.commit = core.commit();
    fact.applied = server.applied();
    fact.last = core.last_index();
    fact.disk_lied = slot->disk.has_lied();
  } else {
    // message_fact may still hold the state of another node.
    fact.term = {};
    fact.role = raft::Role::kFollower;
    fact.vote = {};
    fact.commit = fact.applied = fact.last = {};
    fact.disk_lied = false;
  }
  sink->on_fact(fact);
  return id;
}

std::vector<raft::EntryPtr> Cluster::State::entries_of(const NodeSlot& slot, raft::Index first,
                                                       raft::Index last) const {
  std::vector<raft::EntryPtr> entries;
  if (sink == nullptr) return entries;
  for (raft::Index i = first; i <= last; i = raft::next_index(i)) {
    entries.push_back(slot.server->raft().entry(i));
  }
  return entries;
}

void Cluster::State::tell_node(FactKind kind, const NodeSlot& slot, std::string text,
                               Detail detail) {
  Fact fact;
  fact.kind = kind;
  fact.node = slot.id;
  fact.cause = cause;
  fact.text = std::move(text);
  fact.detail = std::move(detail);
  if (slot.server && kind == FactKind::kCrash)
    fact.base = raft::previous_index(slot.server->raft().first_index());
  if (slot.server && (kind == FactKind::kStart || kind == FactKind::kRestart)) {
    const kv::Core& core = slot.server->raft();
    fact.entries = entries_of(slot, core.first_index(), core.last_index());
    fact.base = raft::previous_index(core.first_index());
    if (const auto term = core.term_at(fact.base)) fact.base_term = *term;
    fact.config = core.status().config;
  }
  cause = tell(fact);
}

void Cluster::State::tell_note(const NodeSlot& slot, kv::Note note, std::uint64_t caused_by) {
  Fact fact;
  fact.node = slot.id;
  fact.cause = caused_by;
  fact.kind = FactKind::kNote;
  fact.detail = std::move(note);
  tell(fact);
}

std::uint64_t Cluster::State::tell_message(FactKind kind, const InFlight& message, Detail detail) {
  Fact& fact = message_fact;
  fact.kind = kind;
  fact.cause = message.cause;
  const Endpoint where = kind == FactKind::kReceive ? message.to : message.from;
  fact.node = kind == FactKind::kDrop ? raft::kNoNode : where.node;
  fact.client = kind == FactKind::kDrop ? 0 : where.client;
  fact.message = message.id;
  fact.request = message.traffic ? message.traffic->request : 0;
  fact.message_type = message.type;
  fact.content = message.message;
  fact.chunk = fact.chunks = 0;
  if (message.chunk) {
    fact.chunk = message.chunk->number;
    fact.chunks = message.chunk->count;
  } else if (message.chunk_reply) {
    fact.chunk = message.chunk_reply->number;
  }
  fact.from = message.from;
  fact.to = message.to;
  if (fact.detail.index() != 0 || detail.index() != 0) fact.detail = std::move(detail);
  return tell(fact);
}

void Cluster::State::tell_core(NodeId id, const raft::Event& event) {
  NodeSlot& slot = node(id);
  // Skip this event. log_durable() reports finished writes, because it knows their cause.
  if (event.kind == raft::EventKind::kDurable) return;
  if (!slot.server && config.program) return slot.events_of_start.push_back(event);
  if (event.kind == raft::EventKind::kCommitAdvanced) remember_commit(slot);
  if (event.kind == raft::EventKind::kRoleChanged && event.role != slot.last_role) {
    slot.last_role = event.role;
    slot.role_since = now;
    slot.last_answers = {};
  }
  Fact fact = core_fact(id, event);
  fact.cause = cause;
  if (fact.kind == FactKind::kAppend)
    fact.entries = entries_of(slot, event.index, event.other_index);
  if (fact.kind == FactKind::kConfig || fact.kind == FactKind::kSnapshot)
    fact.config = slot.server->raft().status().config;
  slot.last_fact = tell(fact);
}

void NodeObserver::observe(const raft::Event& event) {
  LogDigest& digest = state_->node(node_).log_digest;
  if (event.kind == raft::EventKind::kTruncated) digest.truncate_from(event.index);
  if (event.kind == raft::EventKind::kSnapshotRestored) digest.clear();
  state_->tell_core(node_, event);
}

RAFTARIUM_COMPILE_HERE(Fact);

}  // namespace sim
