#include "app/explaining/why/last_leader.h"

#include "app/explaining/why/members.h"

namespace why {
namespace {

// Returns the fact that ended the leadership of the highest term, or null.
const Fact* end_of_last_leader(const Moment& moment) {
  const Fact* led = nullptr;
  for (const Fact& fact : moment.facts) {
    // A leader that is being deposed takes the new term before it changes its role.
    const bool as_leader = fact.role == raft::Role::kLeader &&
                           (fact.kind == FactKind::kRole || fact.kind == FactKind::kSend);
    if (as_leader && (led == nullptr || fact.term > led->term)) led = &fact;
  }
  if (led == nullptr) return nullptr;
  for (const Fact& fact : moment.facts) {
    const bool ends = fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt ||
                      (fact.kind == FactKind::kRole && fact.core.role != raft::Role::kLeader);
    if (fact.id >= led->id && fact.node == led->node && ends) return &fact;
  }
  return nullptr;
}

// Returns an empty phrase if the core gives no reason.
Phrase reason_to_step_down(const Moment& moment, const Fact& end) {
  switch (end.core.reason) {
    case raft::Reason::kHigherTermSeen:
      return phrase("it saw term {1} in {2}", end.term, message_behind(moment, end));
    case raft::Reason::kQuorumLost:
      return phrase("it had heard from no majority for an election timeout (check-quorum)");
    case raft::Reason::kRemovedFromConfig:
      return phrase("it was no longer a voter");
    case raft::Reason::kDiskFull:
      return phrase("its disk was full");
    case raft::Reason::kDiskStalled:
      return phrase("its disk was stalled");
    default:
      return {};
  }
}

// Returns the start of an election in the term that deposed the leader. The sender's own is best.
const Fact* start_of_term(const Moment& moment, const Fact& end) {
  const auto starts = [&](const Fact& fact) {
    return fact.id < end.id && fact.kind == FactKind::kRole && fact.term == end.term &&
           fact.core.role == raft::Role::kCandidate;
  };
  const Fact* own =
      moment.latest([&](const Fact& fact) { return fact.node == end.core.peer && starts(fact); });
  return own != nullptr ? own : moment.latest(starts);
}

void tell_timeout(const Moment& moment, const Fact& start, NodeId leader, Answer& answer) {
  const NodeView& node = *moment.view.node(start.node);
  answer.more.push_back(
      phrase("{1} had started that term, because its election timer fired", node.id));
  if (const auto left_out = left_out_unawares(moment, node)) answer.more.push_back(*left_out);
  if (is_deaf(moment, node) && moment.is_open(node.id, leader)) {
    answer.more.push_back(
        phrase("{1} can send, but hears nothing: all links to it are cut or held", node.id));
    if (!node.options.pre_vote && !node.options.check_quorum) {
      answer.more.push_back(phrase(
          "so {1} keeps starting elections, and its higher terms depose each leader", node.id));
    }
    return;
  }
  const Fact* heard = moment.latest([&](const Fact& fact) {
    return fact.id < start.id && fact.kind == FactKind::kReceive && goes(fact, leader, node.id);
  });
  if (heard == nullptr || heard->event == start.event) return;
  answer.more.push_back(
      phrase("{1} had last heard from {2} at tick {3}", node.id, leader, tick_text(heard->at)));
}

void tell_start_of_term(const Moment& moment, const Fact& end, Answer& answer) {
  const Fact* start = start_of_term(moment, end);
  if (start != nullptr && start->core.reason == raft::Reason::kWonElection) {
    start = moment.latest([won = start](const Fact& fact) {
      return fact.id < won->id && fact.node == won->node && fact.kind == FactKind::kRole &&
             fact.core.role == raft::Role::kPreCandidate;
    });
  }
  if (start == nullptr) return;
  add_event(answer, start);
  if (start->core.reason == raft::Reason::kElectionTimeout) {
    tell_timeout(moment, *start, end.node, answer);
  } else if (const Fact* order = timeout_now_behind(moment, *start)) {
    answer.more.push_back(phrase("{1} had started that term, because {2} handed over to it",
                                 start->node, order->from.node));
  } else if (start->core.reason == raft::Reason::kAskedToCampaign) {
    answer.more.push_back(phrase("{1} had started that term, because it was told to", start->node));
  }
}

}  // namespace

void tell_end_of_last_leader(const Moment& moment, Answer& answer) {
  const Fact* end = end_of_last_leader(moment);
  if (end == nullptr) return;
  add_event(answer, end);
  const std::string tick = tick_text(end->at);
  if (end->kind == FactKind::kCrash)
    return answer.more.push_back(
        phrase("the last leader, {1}, crashed at tick {2}", end->node, tick));
  if (end->kind == FactKind::kHalt)
    return answer.more.push_back(
        phrase("the last leader, {1}, halted at tick {2}", end->node, tick));
  const Phrase reason = reason_to_step_down(moment, *end);
  answer.more.push_back(
      reason.empty() ? phrase("the last leader, {1}, stepped down at tick {2}", end->node, tick)
                     : phrase("the last leader, {1}, stepped down at tick {2}, because {3}",
                              end->node, tick, reason));
  if (end->core.reason == raft::Reason::kHigherTermSeen) tell_start_of_term(moment, *end, answer);
}

}  // namespace why
