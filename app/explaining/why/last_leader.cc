#include "app/explaining/why/last_leader.h"

#include "app/explaining/why/members.h"

namespace why {
namespace {

// Returns the first fact of the leader of the highest term, or null.
const Fact* last_leader(const Moment& moment) {
  const Fact* led = nullptr;
  for (const Fact& fact : moment.facts) {
    // A leader that is being deposed takes the new term before it changes its role.
    const bool as_leader = fact.role == raft::Role::kLeader &&
                           (fact.kind == FactKind::kRole || fact.kind == FactKind::kSend);
    if (as_leader && (led == nullptr || fact.term > led->term)) led = &fact;
  }
  return led;
}

// Returns the fact that ended this leadership, or null. A trace may report only the restart.
const Fact* end_of_leadership(const Moment& moment, const Fact& led) {
  for (const Fact& fact : moment.facts) {
    const bool ends = fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt ||
                      fact.kind == FactKind::kRestart ||
                      (fact.kind == FactKind::kRole && fact.core.role != raft::Role::kLeader);
    if (fact.id >= led.id && fact.node == led.node && ends) return &fact;
  }
  return nullptr;
}

// Returns an empty phrase if the core gives no reason.
Phrase reason_to_step_down(const Moment& moment, const Fact& end, raft::Reason reason) {
  switch (reason) {
    case raft::Reason::kHigherTermSeen:
      return phrase("it saw term {1} in {2}", end.term, message_name(bringer_of_term(moment, end)));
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
    return fact.id < end.id && fact.term == end.term &&
           fact.core.role != raft::Role::kPreCandidate && starts_election(moment, fact);
  };
  const Fact* bringer = bringer_of_term(moment, end);
  const NodeId sender = bringer != nullptr ? bringer->from.node : end.core.peer;
  const Fact* own =
      moment.latest([&](const Fact& fact) { return fact.node == sender && starts(fact); });
  return own != nullptr ? own : moment.latest(starts);
}

void tell_last_heard(const Moment& moment, const Fact& start, NodeId leader, Answer& answer) {
  const Fact* heard = moment.latest([&](const Fact& fact) {
    return fact.id < start.id && fact.kind == FactKind::kReceive && goes(fact, leader, start.node);
  });
  if (heard == nullptr || heard->event == start.event) return;
  answer.more.push_back(
      phrase("{1} had last heard from {2} at tick {3}", start.node, leader, tick_text(heard->at)));
}

// Returns the node that led the term before this election, or no node.
NodeId leader_before(const Moment& moment, const Fact& start) {
  const Fact* led = moment.latest([&](const Fact& fact) {
    return fact.id < start.id && fact.kind == FactKind::kSend && fact.role == raft::Role::kLeader &&
           fact.term.value + 1 == start.term.value;
  });
  return led != nullptr ? led->node : raft::kNoNode;
}

void tell_timeout(const Moment& moment, const Fact& start, NodeId leader, Answer& answer) {
  const NodeView& node = *moment.view.node(start.node);
  answer.more.push_back(
      phrase("{1} had started that term, because its election timer fired", node.id));
  if (const auto left_out = left_out_unawares(moment, node)) answer.more.push_back(*left_out);
  if (leader == raft::kNoNode) return;
  if (analysis::is_deaf(moment.view, node) && analysis::is_open(moment.view, node.id, leader)) {
    answer.more.push_back(
        phrase("{1} can send, but hears nothing: no link to it delivers messages", node.id));
    if (moment.is_built_in() && !node.options.pre_vote && !node.options.check_quorum) {
      answer.more.push_back(phrase(
          "so {1} keeps starting elections, and its higher terms depose each leader", node.id));
    }
    return;
  }
  tell_last_heard(moment, start, leader, answer);
}

// `deposed` is the leader whose place the term has taken. If it is no node, that is looked up.
void tell_start_of_term(const Moment& moment, const Fact& end, NodeId deposed, Answer& answer) {
  const Fact* start = start_of_term(moment, end);
  if (start == nullptr) return;
  const sim::Instant began = start->at;
  if (deposed == raft::kNoNode) deposed = leader_before(moment, *start);
  if (reason_of(moment, *start) == raft::Reason::kWonElection) {
    start = moment.latest([won = start](const Fact& fact) {
      return fact.id < won->id && fact.node == won->node && fact.kind == FactKind::kRole &&
             fact.core.role == raft::Role::kPreCandidate;
    });
  }
  if (start == nullptr) return;
  add_event(answer, start);
  const raft::Reason reason = reason_of(moment, *start);
  if (reason == raft::Reason::kElectionTimeout) {
    tell_timeout(moment, *start, deposed, answer);
  } else if (const Fact* order = timeout_now_behind(moment, *start)) {
    answer.more.push_back(phrase("{1} had started that term, because {2} handed over to it",
                                 start->node, order->from.node));
  } else if (reason == raft::Reason::kAskedToCampaign) {
    answer.more.push_back(phrase("{1} had started that term, because it was told to", start->node));
  } else if (!moment.is_built_in()) {
    answer.more.push_back(
        phrase("{1} had started term {2} at tick {3}", start->node, end.term, tick_text(began)));
    if (deposed != raft::kNoNode && start->at == began)
      tell_last_heard(moment, *start, deposed, answer);
  }
}

}  // namespace

void tell_end_of_last_leader(const Moment& moment, Answer& answer) {
  const Fact* led = last_leader(moment);
  const Fact* end = led != nullptr ? end_of_leadership(moment, *led) : nullptr;
  if (end == nullptr) return;
  add_event(answer, end);
  const std::string tick = tick_text(end->at);
  if (end->kind == FactKind::kCrash)
    return answer.more.push_back(
        phrase("the last leader, {1}, crashed at tick {2}", end->node, tick));
  if (end->kind == FactKind::kHalt)
    return answer.more.push_back(
        phrase("the last leader, {1}, halted at tick {2}", end->node, tick));
  if (end->kind == FactKind::kRestart)
    return answer.more.push_back(
        phrase("the last leader, {1}, restarted at tick {2}", end->node, tick));
  const bool saw_term = end->term > led->term && !starts_election(moment, *end);
  raft::Reason why = saw_term ? raft::Reason::kHigherTermSeen : raft::Reason::kNone;
  if (moment.is_built_in()) why = end->core.reason;
  const Phrase reason = reason_to_step_down(moment, *end, why);
  answer.more.push_back(
      reason.empty() ? phrase("the last leader, {1}, stepped down at tick {2}", end->node, tick)
                     : phrase("the last leader, {1}, stepped down at tick {2}, because {3}",
                              end->node, tick, reason));
  if (why == raft::Reason::kHigherTermSeen) tell_start_of_term(moment, *end, end->node, answer);
}

void tell_origin_of_term(const Moment& moment, const Fact& change, Answer& answer) {
  if (!starts_election(moment, change)) return tell_start_of_term(moment, change, {}, answer);
  const raft::Reason reason = reason_of(moment, change);
  const NodeId leader = leader_before(moment, change);
  if (leader != raft::kNoNode &&
      (reason == raft::Reason::kElectionTimeout || reason == raft::Reason::kNone))
    tell_last_heard(moment, change, leader, answer);
}

}  // namespace why
