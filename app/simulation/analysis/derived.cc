#include "app/simulation/analysis/derived.h"

#include <algorithm>

namespace analysis {
namespace {

bool seeks_votes(raft::Role role) {
  return role == raft::Role::kCandidate || role == raft::Role::kPreCandidate;
}

// A pre-vote and its grant name a term that has not begun.
bool brings_term(const Fact& arrival, raft::Term term) {
  const raft::Message* message = arrival.content.get();
  return message != nullptr && message->term == term &&
         message->type != raft::MessageType::kPreVote &&
         (message->type != raft::MessageType::kPreVoteReply || message->reject);
}

// An own core gets the call `campaign` at once, or else when its disk has finished a write. It
// receives no message in between.
bool follows_campaign(const Moment& moment, const Fact& start) {
  const auto order = std::find_if(
      moment.orders.rbegin(), moment.orders.rend(),
      [&](const Order& one) { return one.event <= start.event && one.node == start.node; });
  if (order == moment.orders.rend()) return false;
  const std::uint64_t event = order->event;
  if (event == start.event) return true;
  bool after_write = false;
  const Fact* before = moment.latest([&](const Fact& fact) {
    if (fact.event < event) return true;
    if (fact.id >= start.id || fact.node != start.node) return false;
    if (fact.event == start.event) {
      after_write = after_write || fact.kind == FactKind::kDurable;
      return false;
    }
    return fact.kind == FactKind::kReceive || fact.kind == FactKind::kTerm ||
           fact.kind == FactKind::kRestart;
  });
  return after_write && (before == nullptr || before->event < event);
}

// Some programs leave the term out of their replies.
bool is_append_reply(const Fact& fact, NodeId node, const NodeView& leader) {
  const raft::Message* reply = fact.content.get();
  return reply != nullptr && goes(fact, node, leader.id) &&
         reply->type == raft::MessageType::kAppendReply &&
         (reply->term == leader.term || reply->term.value == 0);
}

// A reply without an index acknowledges the entries of its request.
raft::Index acknowledged_by(const Moment& moment, const Fact& reply) {
  if (reply.content->index.value != 0) return reply.content->index;
  const Fact* request = request_behind(moment, reply);
  if (request == nullptr || request->content->index == kUnreportedIndex) return {};
  return {request->content->index.value + request->content->entries.size()};
}

std::vector<const Fact*> refusals_by_kind(const Moment& moment, const NodeView& leader, NodeId node,
                                          FactKind kind) {
  std::vector<const Fact*> refusals;
  for (auto fact = moment.facts.rbegin(); fact != moment.facts.rend(); ++fact) {
    if (fact->kind != kind || !is_append_reply(*fact, node, leader)) continue;
    if (!fact->content->reject) break;
    const Fact* request = request_behind(moment, *fact);
    if (request == nullptr || request->content->term == leader.term) refusals.push_back(&*fact);
  }
  std::reverse(refusals.begin(), refusals.end());
  return refusals;
}

}  // namespace

bool starts_election(const Moment& moment, const Fact& change) {
  if (change.kind == FactKind::kRole) return seeks_votes(change.core.role);
  // A candidate that tries again keeps its role, so only its term shows the new election.
  if (moment.is_built_in() || change.kind != FactKind::kTerm) return false;
  // The only voter sends nothing, so its role may be unknown.
  const bool stands = change.role != raft::Role::kFollower || change.vote == change.node;
  if (!moment.is_trace()) return stands && bringer_of_term(moment, change) == nullptr;
  return moment.latest(
             [&](const Fact& fact) {
               if (fact.node != change.node || fact.term != change.term) return false;
               return (fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate) ||
                      (fact.kind == FactKind::kSend && fact.message_type == "vote") ||
                      (fact.kind == FactKind::kVote && fact.core.peer == fact.node &&
                       !fact.core.pre_vote);
             },
             change.id) != nullptr;
}

raft::Reason reason_of(const Moment& moment, const Fact& change) {
  using raft::Reason;
  if (moment.is_built_in()) return change.core.reason;
  if (!starts_election(moment, change))
    return bringer_of_term(moment, change) != nullptr ? Reason::kHigherTermSeen : Reason::kNone;
  if (const Fact* arrival = arrival_behind(moment, change)) {
    if (arrival->message_type == "timeout-now") return Reason::kAskedToCampaign;
    return arrival->message_type == "pre-vote-reply" ? Reason::kWonElection : Reason::kNone;
  }
  if (follows_campaign(moment, change)) return Reason::kAskedToCampaign;
  // The only other call that an own core gets is a tick.
  return moment.is_trace() ? Reason::kNone : Reason::kElectionTimeout;
}

const Fact* bringer_of_term(const Moment& moment, const Fact& change) {
  const Fact* handled = arrival_behind(moment, change);
  if (moment.is_built_in()) return handled;
  if (handled != nullptr &&
      (brings_term(*handled, change.term) || handled->message_type.starts_with("snapshot-chunk")))
    return handled;
  if (!moment.is_trace()) return nullptr;
  // With check-quorum, the node may have ignored earlier messages of that term.
  const Fact* bringer = nullptr;
  for (const Fact& fact : moment.facts) {
    if (fact.id > change.id && fact.at > change.at) break;
    if (fact.node != change.node) continue;
    if (fact.kind == FactKind::kReceive && brings_term(fact, change.term)) bringer = &fact;
    if (bringer != nullptr && fact.term >= change.term) break;
  }
  return bringer;
}

const Fact* request_behind(const Moment& moment, const Fact& reply) {
  const auto is_request = [&](const Fact& fact) {
    return fact.kind == FactKind::kReceive && fact.content != nullptr &&
           fact.content->type == raft::MessageType::kAppend && fact.from == reply.to &&
           fact.to == reply.from;
  };
  const Fact* arrival = arrival_before(moment.facts, reply.cause);
  return arrival != nullptr && is_request(*arrival) ? arrival : nullptr;
}

const Fact* acknowledgement_of(const Moment& moment, const NodeView& leader, NodeId node,
                               raft::Index index) {
  for (const Fact& fact : moment.facts) {
    if (fact.kind == FactKind::kReceive && fact.term == leader.term &&
        is_append_reply(fact, node, leader) && !fact.content->reject &&
        acknowledged_by(moment, fact) >= index)
      return &fact;
  }
  return nullptr;
}

std::vector<const Fact*> refusals_of(const Moment& moment, const NodeView& leader, NodeId node) {
  const bool has_sends = !moment.is_trace() || moment.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kSend && is_append_reply(fact, node, leader);
  }) != nullptr;
  return refusals_by_kind(moment, leader, node, has_sends ? FactKind::kSend : FactKind::kReceive);
}

const Fact* removal_of(const Moment& moment, NodeId node, EntryId entry) {
  const Fact* appended = moment.latest([&](const Fact& fact) {
    return fact.node == node && fact.kind == FactKind::kAppend &&
           std::any_of(fact.entries.begin(), fact.entries.end(), [&](const raft::EntryPtr& one) {
             return one && EntryId{one->index, one->term} == entry;
           });
  });
  if (appended == nullptr) return nullptr;
  for (auto fact = fact_after(moment.facts, appended->id); fact != moment.facts.end(); ++fact) {
    if (fact->node != node) continue;
    if (fact->kind == FactKind::kRestart && fact->last < entry.index) return nullptr;
    const bool cuts = fact->kind == FactKind::kTruncate ||
                      (fact->kind == FactKind::kAppend && !fact->entries.empty());
    if (cuts && fact->core.index <= entry.index) return &*fact;
  }
  return nullptr;
}

}  // namespace analysis
