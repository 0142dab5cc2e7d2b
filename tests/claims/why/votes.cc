// Claims of the sentences about the votes of one election.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

const Fact* yes_of(const Reading& r, const Ballot& ballot, NodeId voter) {
  return reaction(r, ballot, voter, [](const Fact& fact) {
    return fact.kind == FactKind::kVote && fact.core.granted;
  });
}

// Returns the first answer of the voter that reached the candidate while it still was one.
const Fact* answer_in_time(const Reading& r, const Ballot& ballot, NodeId voter) {
  return r.record.first(ballot.start->event, r.now, [&](const Fact& fact) {
    return fact.id > ballot.start->id && fact.kind == FactKind::kReceive &&
           ballot.is_reply(fact, voter) && fact.content->term >= ballot.start->term &&
           fact.role == ballot.start->role;
  });
}

bool has_vote(const Reading& r, const Ballot& ballot, NodeId voter) {
  // Only the built-in core waits for its disk before it counts its own vote.
  if (r.source->is_trace && voter == ballot.candidate) return true;
  if (r.is_candidate(ballot.candidate))
    return lists(r.view.node(ballot.candidate)->votes.granted, voter);
  if (voter == ballot.candidate) {
    return in_election(r, ballot, [&](const Fact& fact) {
             return fact.node == voter && fact.core.kind == raft::EventKind::kVoteCounted &&
                    fact.core.peer == voter;
           }) != nullptr;
  }
  const Fact* answer = answer_in_time(r, ballot, voter);
  return answer != nullptr && !answer->content->reject;
}

// Makes voter {1} the subject, and the election of {2} the topic.
const Ballot& voter_and_candidate(const Said& s, Reading& r) {
  r.it = s.node(1);
  return r.ballot.emplace(r.ballot_of(s.node(2)));
}

void add_counts(WhyBook& book) {
  const auto count = [](bool pre_vote) {
    return [pre_vote](const Said& s, Reading& r) {
      const Ballot& ballot = r.ballot.emplace(r.ballot_of(s.node(1)));
      return ballot.pre_vote == pre_vote && ballot.term == s.number(4) &&
             falls_short(
                 r.node(s.node(1)).members, [&](NodeId id) { return has_vote(r, ballot, id); },
                 s.number(2), s.number(3));
    };
  };
  book.claim("{1} has {2} of the {3} votes that it needs in term {4}", count(false));
  book.claim("{1} has {2} of the {3} pre-votes that it needs to start term {4}", count(true));
  const auto has_majority = [](const Reading& r, NodeId id) {
    return is_majority(r.node(id).members,
                       [&](NodeId voter) { return has_vote(r, r.ballot_of(id), voter); });
  };
  book.claim("{1} has the votes of a majority, but has not become leader",
             [=](const Said& s, Reading& r) { return has_majority(r, s.node(1)); });
  condition(book, "The candidate has the votes of a majority (§5.2).", [=](const Reading& r) {
    if (r.question.node != raft::kNoNode) return has_majority(r, r.question.node);
    // An own core may have had the votes before it was cut off. "The candidate" is then another.
    return r.any_node([&](NodeId id) {
      const bool is_meant = r.condition_holds || !r.source->own_core || r.reaches_majority(id);
      return is_meant && r.is_candidate(id) && has_majority(r, id);
    });
  });
  book.claim("the election is lost: {1}",
             [](const Said& s, Reading& r) { return !r.is_candidate(s.clause(1).node(1)); });
  book.claim("{1} has counted its own vote", [](const Said& s, Reading& r) {
    return has_vote(r, r.ballot_of(s.node(1)), s.node(1));
  });
  book.claim("{1} has counted the vote of {2}", [](const Said& s, Reading& r) {
    return has_vote(r, r.ballot_of(s.node(1)), s.node(2));
  });
  book.claim("{1} had given up before its own vote was stored", [](const Said& s, Reading& r) {
    return !r.is_candidate(s.node(1)) && !has_vote(r, r.ballot_of(s.node(1)), s.node(1));
  });
}

void add_answers(WhyBook& book) {
  const auto said_yes = [](const Said& s, Reading& r) {
    const Ballot& ballot = voter_and_candidate(s, r);
    r.act = yes_of(r, ballot, r.it);
    return r.act != nullptr && !has_vote(r, ballot, r.it);
  };
  book.claim("{1} has said yes to {2}, and {3}", said_yes);
  book.claim("{1} has said yes to {2}, but {3}", [=](const Said& s, Reading& r) {
    // This clause leaves open whether the vote has arrived, and has a claim of its own.
    const bool open = s.clause(3).key() == "the trace does not report that the vote arrived";
    return said_yes(s, r) || (open && r.act != nullptr);
  });
  book.claim("{1} voted for {2}, but {2} had given up when the vote arrived",
             [=](const Said& s, Reading& r) {
               return said_yes(s, r) && in_election(r, *r.ballot, [&](const Fact& fact) {
                                          return fact.kind == FactKind::kReceive &&
                                                 r.ballot->is_reply(fact, r.it) &&
                                                 fact.role == raft::Role::kFollower;
                                        }) != nullptr;
             });
  book.claim("it crashed at tick {1}, before its answer left", [](const Said& s, Reading& r) {
    const auto answers = [&](const Fact& fact) {
      return r.act != nullptr && fact.id > r.act->id && fact.kind == FactKind::kSend &&
             r.ballot->is_reply(fact, r.it);
    };
    return r.at(s.tick(1),
                [&](const Fact& fact) {
                  return fact.kind == FactKind::kCrash && fact.node == r.it;
                }) != nullptr &&
           r.last(answers) == nullptr;
  });
  book.claim("{1} has sent {2} no vote", [](const Said& s, Reading& r) {
    const Ballot& ballot = voter_and_candidate(s, r);
    return in_election(r, ballot, [&](const Fact& fact) {
             return fact.kind == FactKind::kSend && ballot.is_reply(fact, r.it) &&
                    !fact.content->reject;
           }) == nullptr;
  });
  book.claim("{1} refused {2}", [](const Said& s, Reading& r) {
    const Ballot& ballot = voter_and_candidate(s, r);
    r.act = reaction(r, ballot, r.it, [](const Fact& fact) {
      return fact.kind == FactKind::kVote && !fact.core.granted;
    });
    const Fact* answer = answer_in_time(r, ballot, r.it);
    return r.act != nullptr || (answer != nullptr && answer->content->reject);
  });
  book.claim("{1} ignored {2}'s request", [](const Said& s, Reading& r) {
    const Ballot& ballot = voter_and_candidate(s, r);
    r.act = reaction(r, ballot, r.it, [](const Fact& fact) {
      return fact.core.kind == raft::EventKind::kMessageIgnored;
    });
    return r.act != nullptr && yes_of(r, ballot, r.it) == nullptr;
  });
}

void add_reasons(WhyBook& book) {
  const auto reason = [&book](
                          std::string_view key,
                          const std::function<bool(const Said&, const Reading&, const Fact&)>& is) {
    book.claim(key,
               [is](const Said& s, Reading& r) { return r.act != nullptr && is(s, r, *r.act); });
  };
  reason("its log went up to entry {1} before it was damaged",
         [](const Said& s, const Reading& r, const Fact&) {
           const auto& damage = r.view.node(r.it)->damage;
           return damage && EntryName{damage->end.value, damage->end_term.value} == s.entry(1);
         });
  reason("its own last entry {1} is newer than {2}'s {3}",
         [](const Said& s, const Reading& r, const Fact& no) {
           // A node that resumes handles several messages in one event.
           const bool own = r.record.node(r.it, no.event).last_entry() == s.entry(1) ||
                            r.record.node(r.it, no.event - 1).last_entry() == s.entry(1) ||
                            no.last.value == s.entry(1).index;
           return own && is_newer(s.entry(1), s.entry(3)) &&
                  r.ballot->start->last.value == s.entry(3).index;
         });
  reason("it has voted for itself",
         [](const Said&, const Reading& r, const Fact& no) { return no.vote == r.it; });
  reason("it has voted for {1}",
         [](const Said& s, const Reading&, const Fact& no) { return no.vote == s.node(1); });
  reason("it was the leader itself", [](const Said&, const Reading&, const Fact& no) {
    return no.role == raft::Role::kLeader;
  });
  reason("it was already in term {1}", [](const Said& s, const Reading& r, const Fact& no) {
    return no.term.value == s.number(1) && s.number(1) > r.ballot->term;
  });
  reason("it believed that a leader was still alive",
         [](const Said&, const Reading& r, const Fact& no) {
           return r.record.node(r.it, no.event).leader != raft::kNoNode ||
                  r.record.node(r.it, no.event - 1).leader != raft::kNoNode;
         });
  reason("it had just restarted, and a leader might still be alive",
         [](const Said&, const Reading& r, const Fact& no) {
           const Fact* start = r.record.last(0, no.event, [&](const Fact& fact) {
             return fact.node == r.it && fact.kind == FactKind::kRestart;
           });
           return r.view.node(r.it)->options.check_quorum &&
                  (start != nullptr || r.record.node(r.it, 0).term > 0);
         });
}

}  // namespace

void add_vote_claims(WhyBook& book) {
  add_counts(book);
  add_answers(book);
  add_reasons(book);
}

}  // namespace claims
