#include "app/simulation/checks/elections.h"

#include <utility>

namespace check {

using words::phrase;

void ElectionChecks::on_fact(const sim::Fact& fact, const Model&, Findings& findings) {
  if (fact.kind == sim::FactKind::kRole) {
    if (fact.role == Role::kLeader) led(fact, findings);
  } else if (fact.kind == sim::FactKind::kDurable) {
    voted(fact, fact.durable_term, fact.durable_vote, findings);
  } else if (fact.kind == sim::FactKind::kRestart) {
    // A vote that the node reads back from its disk was durable, even if the sync was never
    // confirmed.
    voted(fact, fact.term, fact.vote, findings);
  } else if (fact.kind == sim::FactKind::kSend && fact.content &&
             fact.content->type == raft::MessageType::kVoteReply && !fact.content->reject) {
    voted(fact, fact.content->term, fact.content->to, findings);
  }
}

void ElectionChecks::led(const sim::Fact& fact, Findings& findings) {
  const auto [known, added] = leaders_.try_emplace(fact.term, source_of(fact));
  if (added || known->second.node == fact.node) return;
  const NodeId other = known->second.node;
  findings.add(Property::kElectionSafety, fact,
               phrase("term {1} has two leaders: {2} and {3}", fact.term, other, fact.node),
               note_of(known->second, phrase("{1} leads term {2}", other, fact.term)),
               {other, fact.node});
}

void ElectionChecks::voted(const sim::Fact& now, Term term, NodeId candidate, Findings& findings) {
  if (candidate == raft::kNoNode) return;
  const auto [known, added] =
      ballots_.try_emplace({now.node, term}, Ballot{candidate, source_of(now)});
  if (added || known->second.candidate == candidate) return;
  const Ballot before = std::exchange(known->second, {candidate, source_of(now)});
  const auto counts = [&](NodeId chosen) {
    return phrase("{1}'s vote in term {2} for {3} counts", now.node, term, chosen);
  };
  Violation twice = violation_at(Property::kVoteOnce, now,
                                 phrase("{1} gave its vote in term {2} to {3} and to {4}", now.node,
                                        term, before.candidate, candidate),
                                 note_of(before.source, counts(before.candidate)),
                                 {now.node, before.candidate, candidate});
  // The sentence for a write of entries does not name the vote.
  if (now.kind == sim::FactKind::kDurable && now.core.kind != raft::EventKind::kDurable)
    twice.later.text = counts(candidate);
  findings.add(std::move(twice));
}

}  // namespace check
