#include "app/explaining/explain/rule_behind.h"

namespace explain {
namespace {

using raft::Reason;
using words::phrase;

words::Phrase rule_of_role(const sim::Fact& fact) {
  if (fact.role == raft::Role::kLeader)
    return phrase("a candidate leads once a majority has voted for it");
  if (fact.role == raft::Role::kPreCandidate)
    return phrase("with pre-vote, a node first asks if it could win");
  if (fact.core.reason == Reason::kElectionTimeout)
    return phrase("a node whose timer runs out starts an election");
  if (fact.core.reason == Reason::kHigherTermSeen) return phrase("a newer term beats an older one");
  return {};
}

words::Phrase rule_of_vote(const raft::Event& vote) {
  if (vote.reason == Reason::kLogOlder)
    return phrase("a node votes for no log that is behind its own");
  const bool spent =
      vote.kind == raft::EventKind::kVoteGranted || vote.reason == Reason::kAlreadyVoted;
  return spent && !vote.pre_vote ? phrase("a node has one vote in each term") : words::Phrase();
}

}  // namespace

words::Phrase rule_behind(const sim::Fact& fact) {
  using enum sim::FactKind;
  const bool leads = fact.role == raft::Role::kLeader;
  if (fact.kind == kRole) return rule_of_role(fact);
  if (fact.kind == kVote) return rule_of_vote(fact.core);
  if (fact.kind == kAppend && leads) return phrase("an entry is not safe until it is committed");
  if (fact.kind == kAppend) return phrase("a follower answers when the entry is on its disk");
  if (fact.kind == kCommit && leads) return phrase("a leader needs a majority of copies to commit");
  if (fact.kind == kCommit) return phrase("a follower learns from its leader what is committed");
  if (fact.kind == kTruncate) return phrase("where two logs conflict, the leader's entries win");
  if (fact.kind == kSnapshot) return phrase("a snapshot stands for all entries up to its index");
  if (fact.kind == kRestart) return phrase("a node always starts as a follower");
  return {};
}

words::Phrase rule_behind(const check::Violation& violation) {
  if (violation.property != check::Property::kLinearizability) return violation.text;
  return words::phrase("Each answer must be one that a single store could have given");
}

}  // namespace explain
