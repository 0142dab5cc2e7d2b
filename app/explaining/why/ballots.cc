#include "app/explaining/why/ballots.h"

#include "app/explaining/why/logs.h"
#include "app/explaining/why/members.h"

namespace why {
namespace {

bool ignores(const raft::Event& event) {
  return event.kind == raft::EventKind::kMessageIgnored ||
         event.reason == raft::Reason::kLeaseNotExpired;
}

// False if the node had heard from no leader since it started.
bool knew_a_leader(const Moment& moment, const Fact& refusal) {
  const Fact* change = moment.latest([&](const Fact& fact) {
    return fact.id < refusal.id && fact.node == refusal.node &&
           (fact.kind == FactKind::kRole || fact.kind == FactKind::kRestart);
  });
  return change != nullptr ? change->core.leader != raft::kNoNode : !moment.whole_run;
}

Phrase refusal(const Moment& moment, const Fact& fact) {
  const raft::Event& event = fact.core;
  const Phrase refused = ignores(event) ? phrase("{1} ignored {2}'s request", fact.node, event.peer)
                                        : phrase("{1} refused {2}", fact.node, event.peer);
  const auto because = [&](const Phrase& reason) {
    return phrase("{1}, because {2}", refused, reason);
  };
  switch (event.reason) {
    case raft::Reason::kLogOlder:
      if (const NodeView* voter = moment.view.node(fact.node); voter != nullptr && voter->damage) {
        return because(phrase("its log went up to entry {1} before it was damaged",
                              print({event.other_index, event.other_term})));
      }
      return because(phrase("its own last entry {1} is newer than {2}'s {3}",
                            print({event.other_index, event.other_term}), event.peer,
                            print({event.index, event.term})));
    case raft::Reason::kAlreadyVoted:
      return because(event.voted_for == fact.node
                         ? phrase("it has voted for itself")
                         : phrase("it has voted for {1}", event.voted_for));
    case raft::Reason::kLeaderHeard:
    case raft::Reason::kLeaseNotExpired:
      if (fact.role == raft::Role::kLeader) return because(phrase("it was the leader itself"));
      if (!moment.is_trace() && !knew_a_leader(moment, fact))
        return because(phrase("it had just restarted, and a leader might still be alive"));
      return because(phrase("it believed that a leader was still alive"));
    case raft::Reason::kTermOlder:
      return because(phrase("it was already in term {1}", event.other_term));
    default:
      return refused;
  }
}

// A pre-vote is not stored, but waits for earlier writes.
NodeLine storing(const Moment& moment, const NodeView& voter, bool pre_vote) {
  return writing(moment, voter, pre_vote ? phrase("its latest changes") : phrase("its vote"));
}

class BallotWords {
 public:
  BallotWords(const Moment& moment, const NodeView& candidate, const Election& election)
      : moment_(moment), candidate_(candidate), election_(election) {}

  NodeLine line(const NodeView& voter) const;

 private:
  NodeLine after_yes(const NodeView& voter, const Fact& yes) const;
  NodeLine unanswered(const NodeView& voter) const;
  // Adds the rule of Raft that demands a refusal for which the voter gives no reason.
  Phrase with_rule(const Phrase& refused, const NodeView& voter, const Fact& no) const;

  const Moment& moment_;
  const NodeView& candidate_;
  const Election& election_;
};

Phrase BallotWords::with_rule(const Phrase& refused, const NodeView& voter, const Fact& no) const {
  const auto demands = [&](const Phrase& reason) {
    return phrase("{1}, as Raft demands: {2}", refused, reason);
  };
  if (no.term > election_.term()) return demands(phrase("it was already in term {1}", no.term));
  if (!election_.is_pre_vote() && no.term == election_.term() && no.vote != raft::kNoNode &&
      no.vote != candidate_.id) {
    return demands(no.vote == voter.id ? phrase("it has voted for itself")
                                       : phrase("it has voted for {1}", no.vote));
  }
  const auto changes_log = [&](const Fact& fact) {
    return fact.node == voter.id &&
           (fact.kind == FactKind::kAppend || fact.kind == FactKind::kTruncate ||
            fact.kind == FactKind::kSnapshot || fact.kind == FactKind::kCrash);
  };
  const EntryId own{voter.last, term_at(moment_, voter, voter.last)};
  const EntryId theirs{candidate_.last, term_at(moment_, candidate_, candidate_.last)};
  const bool known =
      !candidate_.unknown.last && (theirs.term.value != 0 || theirs.index.value == 0);
  if (!known || own.term.value == 0 || moment_.latest(changes_log, no.id) != nullptr ||
      !has_newer_log(voter, candidate_))
    return refused;
  return demands(phrase("its own last entry {1} is newer than {2}'s {3}", print(own), candidate_.id,
                        print(theirs)));
}

NodeLine BallotWords::line(const NodeView& voter) const {
  const NodeId id = voter.id, candidate = candidate_.id;
  if (const auto outside = no_voter(moment_, candidate_, id))
    return {id, Standing::kWaits, phrase("{1}, so its vote does not count", *outside)};
  const Fact* yes = election_.yes_of(id);
  const bool voted_again = id == candidate && !election_.is_pre_vote() && voter.vote != id;
  if (election_.has_vote(id) && !moment_.is_built_in() && !voted_again) {
    return {id, Standing::kVoted,
            id == candidate ? phrase("{1} has its own vote", id)
                            : phrase("{1} has received the vote of {2}", candidate, id),
            cause_of(id == candidate ? election_.start() : yes)};
  }
  if (election_.has_vote(id)) {
    return {id, Standing::kVoted,
            id == candidate ? phrase("{1} has counted its own vote", id)
                            : phrase("{1} has counted the vote of {2}", candidate, id),
            cause_of(id == candidate ? election_.start() : yes)};
  }
  const bool counted_no = election_.has_refusal(id);
  if (yes != nullptr && !counted_no) return after_yes(voter, *yes);
  const Fact* no = election_.no_of(id);
  if (no != nullptr && !moment_.is_built_in() && !ignores(no->core)) {
    return {id, Standing::kRefused, with_rule(phrase("{1} refused {2}", id, candidate), voter, *no),
            cause_of(no)};
  }
  if (no != nullptr && !(counted_no && ignores(no->core)))
    return {id, ignores(no->core) ? Standing::kIgnored : Standing::kRefused, refusal(moment_, *no),
            cause_of(no)};
  if (counted_no) return {id, Standing::kRefused, phrase("{1} refused {2}", id, candidate)};
  return unanswered(voter);
}

NodeLine BallotWords::after_yes(const NodeView& voter, const Fact& yes) const {
  const NodeId id = voter.id, candidate = candidate_.id;
  const auto of_reply = [&](FactKind kind) {
    const Fact* fact = election_.grant(id, kind);
    return fact != nullptr && fact->id >= yes.id ? fact : nullptr;
  };
  if (const Fact* arrival = of_reply(FactKind::kReceive)) {
    return {id, Standing::kVoted,
            phrase("{1} voted for {2}, but {2} had given up when the vote arrived", id, candidate),
            cause_of(arrival)};
  }
  const sim::MessageView* reply = moment_.message([&](const sim::MessageView& one) {
    return goes(one, id, candidate) && election_.is_reply(one.message);
  });
  if (reply != nullptr) {
    NodeLine line = travelling(moment_, id, *reply);
    line.text = phrase("{1} has said yes to {2}, and {3}", id, candidate, line.text);
    return line;
  }
  const Fact* crash = moment_.latest(
      [&](const Fact& fact) { return fact.node == id && fact.kind == FactKind::kCrash; }, yes.id);
  std::optional<NodeLine> line;
  if (const Fact* drop = of_reply(FactKind::kDrop)) {
    line = lost(moment_, id, *drop);
  } else if (moment_.is_trace()) {
    line = {id, Standing::kAnswerOnItsWay,
            phrase("the trace does not report that the vote arrived"), cause_of(&yes)};
  } else if (crash != nullptr) {
    line = {id, is_up(voter) ? Standing::kLost : Standing::kDown,
            phrase("it crashed at tick {1}, before its answer left", tick_text(crash->at)),
            cause_of(crash)};
  } else {
    line = not_running(moment_, voter);
  }
  if (!line) return storing(moment_, voter, election_.is_pre_vote());
  line->text = phrase("{1} has said yes to {2}, but {3}", id, candidate, line->text);
  return *line;
}

NodeLine BallotWords::unanswered(const NodeView& voter) const {
  const NodeId id = voter.id, candidate = candidate_.id;
  if (auto line = not_running(moment_, voter)) return *line;
  if (id == candidate && !moment_.is_built_in())
    return {id, Standing::kWaits, phrase("{1} has not voted for itself", id),
            cause_of(election_.start())};
  if (id == candidate) {
    if (voter.pending_epochs > 0 || has_full_disk(voter))
      return storing(moment_, voter, election_.is_pre_vote());
    return {id, Standing::kVoted, phrase("{1} had given up before its own vote was stored", id)};
  }
  if (auto line = closed(moment_, id, candidate, id)) return *line;
  const sim::MessageView* request = moment_.message([&](const sim::MessageView& one) {
    return goes(one, candidate, id) && election_.is_request(one.message);
  });
  if (request != nullptr) return travelling(moment_, id, *request);
  const Fact* drop = election_.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kDrop && goes(fact, candidate, id) &&
           election_.is_request(fact.content.get());
  });
  if (drop != nullptr) return lost(moment_, id, *drop);
  if (moment_.is_trace()) {
    return {id, Standing::kWaits,
            phrase("the trace does not report that {1} has voted for {2}", id, candidate)};
  }
  return {id, Standing::kNotSentYet, phrase("{1} has sent {2} no vote", id, candidate)};
}

}  // namespace

std::vector<NodeLine> ballot_lines(const Moment& moment, const NodeView& candidate,
                                   const Election& election) {
  const BallotWords ballots(moment, candidate, election);
  std::vector<NodeLine> lines;
  for (const NodeView& voter : moment.view.nodes) lines.push_back(ballots.line(voter));
  return lines;
}

}  // namespace why
