#include "app/addons/own_raft/trace_checks/trace_causes.h"

namespace check {

using sim::FactKind;
using words::phrase;
using words::Phrase;

namespace {

// A program that commits one entry at a time reports the entries of older terms first. We accept
// that if the leader commits an entry of its own term within this time (one tick).
constexpr std::uint64_t kSameMoment = 1000;

}  // namespace

TraceCauses::TraceCauses(const Seen& seen, CheckerSet& checkers)
    : checkers_(checkers),
      model_(checkers.model()),
      findings_(checkers.findings()),
      seen_(seen),
      differences_(seen, logs_, checkers.model(), checkers.findings()),
      holders_(seen, logs_, checkers.model(), differences_),
      old_leaders_(seen, checkers.model(), differences_) {}

void TraceCauses::look(const TraceRecord& record, const sim::Fact& fact) {
  settle_commit(fact);
  settle_vote(fact);
  logs_.look(record, fact, model_);
  differences_.look(record, fact);
  holders_.look(record, fact);
  old_leaders_.look(record, fact);
  if (record.role == "leader" && is_term_certain(record)) leads_[fact.node] = fact.term;
  switch (fact.kind) {
    case FactKind::kStart:
    case FactKind::kRestart:
      forget_unstored_votes(fact);
      return see_lost_vote(record, fact);
    case FactKind::kTerm:
      // Other programs may print the free vote just before they raise their term.
      if (seen_.of_lab) see_lost_vote(record, fact);
      return;
    case FactKind::kRole:
      see_own_vote(record, fact);
      return see_candidacy(record, fact);
    case FactKind::kVote:
      return see_vote(record, fact);
    case FactKind::kCommit:
      return see_commit(fact);
    case FactKind::kSend:
      if (record.type == "vote") see_candidacy(record, fact);
      return;
    default:
      return;
  }
}

void TraceCauses::finish() {
  holders_.finish();
  differences_.finish();
  for (auto& [node, commit] : old_commits_)
    differences_.report(BrokenRule::kCommitsOldTerm, std::move(commit.violation));
  for (const auto& [node, vote] : votes_) checkers_.count_vote(vote);
}

// Records where a candidate's log ends. The log does not change while it is a candidate.
void TraceCauses::see_candidacy(const TraceRecord& record, const sim::Fact& fact) {
  if (!is_term_certain(record) && !record.message_term) return;
  if (record.known == FactKind::kSend && record.index && record.entry_term) {
    const Term term = record.message_term.value_or(fact.term);
    candidates_[fact.node] = {term, {*record.entry_term, *record.index}};
    return;
  }
  const auto known = candidates_.find(fact.node);
  if (known != candidates_.end() && known->second.term == fact.term) return;
  if (fact.role != Role::kCandidate) return;
  if (const auto end = logs_.end_of(fact.node, model_)) candidates_[fact.node] = {fact.term, *end};
}

void TraceCauses::see_own_vote(const TraceRecord& record, const sim::Fact& fact) {
  if (!implies_own_vote(record)) return;
  sim::Fact vote = fact;
  vote.core.peer = fact.node;
  checkers_.count_vote(vote);
  if (fact.role == Role::kCandidate) {
    candidacies_[fact.node].insert(fact.term);
  } else {
    candidacies_[fact.node].erase(fact.term);
  }
}

// If a candidate crashes before its vote is on its disk, it may vote for another node in that term.
void TraceCauses::forget_unstored_votes(const sim::Fact& restart) {
  const NodeModel& node = model_.node(restart.node);
  for (const Term term : std::exchange(candidacies_[restart.node], {})) {
    const bool unstored = term > node.durable_term ||
                          (term == node.durable_term && node.durable_vote == raft::kNoNode);
    if (unstored) checkers_.forget_vote(restart.node, term);
  }
}

void TraceCauses::see_vote(const TraceRecord& record, const sim::Fact& fact) {
  const NodeId candidate = fact.core.peer;
  if (!fact.core.granted || record.pre_vote == true || !is_term_certain(record)) return;
  if (!seen_.any_vote_reply) votes_[fact.node] = fact;
  if (candidate == fact.node) return;
  const auto asked = candidates_.find(candidate);
  const auto own = logs_.end_of(fact.node, model_);
  if (!own || asked == candidates_.end() || asked->second.term != fact.term) return;
  if (asked->second.end >= *own) return;
  const LogEnd& theirs = asked->second.end;
  const Phrase what = entry_name(own->index, own->term);
  const NodeLog& log = model_.node(fact.node).log;
  Violation violation = violation_at(
      Property::kLeaderCompleteness, fact,
      theirs.index.value == 0
          ? phrase("{1} votes in term {2} for {3}, whose log is empty; its own ends with {4}",
                   fact.node, fact.term, candidate, what)
          : phrase("{1} votes in term {2} for {3}, whose log ends with {4}; its own, which ends "
                   "with {5}, is newer",
                   fact.node, fact.term, candidate, entry_name(theirs.index, theirs.term), what),
      log.has(own->index) ? holds_note(fact.node, log, own->index) : FactNote{},
      {fact.node, candidate});
  differences_.report(BrokenRule::kOlderLog, std::move(violation));
}

void TraceCauses::settle_vote(const sim::Fact& fact) {
  const auto waiting = votes_.find(fact.node);
  if (waiting == votes_.end()) return;
  const bool lives_on =
      fact.kind != FactKind::kCrash && fact.kind != FactKind::kHalt && !is_start(fact.kind);
  if (lives_on) checkers_.count_vote(waiting->second);
  votes_.erase(waiting);
}

// Reports a vote that is gone. ElectionChecks reports a vote that has changed.
void TraceCauses::see_lost_vote(const TraceRecord& record, const sim::Fact& fact) {
  const NodeModel& node = model_.node(fact.node);
  if (!record.vote || *record.vote != raft::kNoNode || node.durable_vote == raft::kNoNode) return;
  if (!is_term_certain(record) || node.durable_term != fact.term) return;
  Phrase gone = phrase("the vote of {1} for {2} in term {3} is gone", fact.node, node.durable_vote,
                       fact.term);
  if (is_start(fact.kind)) gone = phrase("{1} over a restart, though it was on its disk", gone);
  findings_.add(Property::kMonotonic, fact, std::move(gone),
                note_of(node.durable_source, phrase("{1}'s vote in term {2} for {3} counts",
                                                    fact.node, fact.term, node.durable_vote)),
                {fact.node, node.durable_vote});
}

void TraceCauses::see_commit(const sim::Fact& fact) {
  // A leader may learn from a follower what an earlier leader has committed.
  if (fact.commit <= committed_) return;
  committed_ = fact.commit;
  const NodeModel& node = model_.node(fact.node);
  const auto leads = leads_.find(fact.node);
  if (fact.role != Role::kLeader || leads == leads_.end() || leads->second != fact.term) return;
  const Term term = node.log.term_at(fact.commit);
  if (term.value == 0) return;
  if (!node.log.has(fact.commit) || term >= fact.term || fact.commit <= node.commit) return;
  Violation violation = violation_at(
      Property::kLeaderCompleteness, fact,
      phrase("{1}, leader of term {2}, commits {3} by counting who holds it; that is safe only for "
             "entries of its own term, which commit those before them",
             fact.node, fact.term, entry_name(fact.commit, term)),
      holds_note(fact.node, node.log, fact.commit), {fact.node});
  old_commits_.try_emplace(fact.node, Pending{std::move(violation), fact.term});
}

void TraceCauses::settle_commit(const sim::Fact& fact) {
  const auto waiting = old_commits_.find(fact.node);
  if (waiting == old_commits_.end()) return;
  Pending& commit = waiting->second;
  const bool same_moment = fact.at.millis <= commit.violation.at.millis + kSameMoment;
  if (same_moment && (fact.kind == FactKind::kCommit || fact.kind == FactKind::kApply)) {
    const Term reached = model_.node(fact.node).log.term_at(fact.commit);
    if (fact.kind != FactKind::kCommit || reached < commit.term) return;
  } else {
    differences_.report(BrokenRule::kCommitsOldTerm, std::move(commit.violation));
  }
  old_commits_.erase(waiting);
}

}  // namespace check
