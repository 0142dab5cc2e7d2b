// Claims of the sentences about who leads, and who could.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

bool is_eligible(const Reading& r, NodeId id) { return r.may_lead(id) && r.reaches_majority(id); }

// Votes that are already on their way may still elect a node, but no new election does.
bool wins_no_new_election(const Reading& r, NodeId id) {
  return r.survives([&](const sim::Cluster&) { return !r.record.can_win(id, r.now); });
}

bool nobody_wins(const Reading& r) {
  return !r.any_node([&](NodeId id) { return !wins_no_new_election(r, id); });
}

// A condition is about the node that was asked about, or else about the best placed one.
bool of_subject(const Reading& r, const std::function<bool(NodeId)>& is) {
  return r.question.node != raft::kNoNode ? is(r.question.node) : r.any_node(is);
}

bool has_running_majority(const Reading& r, NodeId id) {
  return !r.node(id).members.voters.empty() &&
         is_majority(r.node(id).members, [&](NodeId voter) { return r.runs(voter); });
}

void add_election_conditions(WhyBook& book) {
  condition(book, "The node runs, and may lead.", [](const Reading& r) {
    return r.may_lead(r.question.node) && votes_in(r.newest_members(), r.question.node);
  });
  condition(book, "A majority of the voters runs.", [](const Reading& r) {
    if (!r.any_node([&](NodeId id) { return r.may_lead(id); }))
      return is_majority(r.newest_members(), [&](NodeId id) { return r.runs(id); });
    return r.any_node([&](NodeId id) { return r.may_lead(id) && has_running_majority(r, id); });
  });
  condition(book, "A node may start an election.",
            [](const Reading& r) { return r.any_node([&](NodeId id) { return r.may_lead(id); }); });
  condition(book, "It can exchange messages with a majority.", [](const Reading& r) {
    return of_subject(r, [&](NodeId id) { return is_eligible(r, id); });
  });
  book.claim("It has started an election.", [](const Said&, Reading& r) {
    if (r.question.node != raft::kNoNode)
      return r.condition_holds == (r.is_candidate(r.question.node) || r.ballot.has_value());
    // A trace does not say who can reach a majority.
    if (r.source->is_trace)
      return !r.condition_holds || r.any_node([&](NodeId id) { return r.is_candidate(id); });
    const auto stands = [&](NodeId id) { return r.is_candidate(id) && is_eligible(r, id); };
    const auto has_hope = [&](NodeId id) { return is_eligible(r, id) && !r.is_hopeless(id); };
    if (!r.condition_holds)
      return !r.any_node([&](NodeId id) { return stands(id) && has_hope(id); });
    // A hopeless election is no reason for the lack of a leader, if another node could win.
    return r.ballot ? stands(r.ballot->candidate) &&
                          (has_hope(r.ballot->candidate) || !r.any_node(has_hope))
                    : r.any_node(stands);
  });
}

bool has_ticks_left(const Reading& r, NodeId id, std::uint64_t left) {
  const std::optional<raft::Timer>& timer = r.view.node(id)->timer;
  return r.runs(id) && timer && left == std::max(timer->limit, timer->elapsed + 1) - timer->elapsed;
}

void add_standing(WhyBook& book) {
  book.claim("{1} leads term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).leads() && r.node(s.node(1)).term == s.number(2);
  });
  book.claim("{1} is already in term {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).term == s.number(2); });
  book.claim("{1}'s election timer has 1 tick left",
             [](const Said& s, Reading& r) { return has_ticks_left(r, s.node(1), 1); });
  book.claim("{1}'s election timer has {2} ticks left",
             [](const Said& s, Reading& r) { return has_ticks_left(r, s.node(1), s.number(2)); });
  book.claim("{1}'s election timer stands at {2} of {3} ticks", [](const Said& s, Reading& r) {
    const std::optional<raft::Timer>& timer = r.view.node(s.node(1))->timer;
    return timer && timer->elapsed == s.number(2) && timer->limit == s.number(3);
  });
  book.claim("{1} does not report its election timer", [](const Said& s, Reading& r) {
    return r.source->is_trace || !r.view.node(s.node(1))->timer;
  });
  book.claim("{1} is not a candidate; {2}",
             [](const Said& s, Reading& r) { return !r.is_candidate(s.node(1)); });
  book.claim("{1} leads term {2}, and each heartbeat resets {3}'s election timer", [](const Said& s,
                                                                                      Reading& r) {
    const NodeState& leader = r.node(s.node(1));
    return leader.leads() && leader.runs() && leader.term == s.number(2) &&
           r.node(s.node(3)).term == leader.term && r.is_open(s.node(1), s.node(3)) &&
           (votes_in(leader.members, s.node(3)) || lists(leader.members.learners, s.node(3)));
  });
  book.claim("{1} could not win now, because its log is older than that of {2} (§5.4.1)",
             [](const Said& s, Reading& r) {
               const std::vector<NodeId> newer = s.nodes(2);
               const auto is_so = [&](NodeId id) {
                 return is_newer(r.node(id).last_entry(), r.node(s.node(1)).last_entry());
               };
               return std::all_of(newer.begin(), newer.end(), is_so) &&
                      !is_majority(r.node(s.node(1)).members,
                                   [&](NodeId id) { return !lists(newer, id); });
             });
  const auto reaches_only = [](bool itself) {
    return [itself](const Said& s, Reading& r) {
      const NodeId id = s.node(1);
      const auto reaches = [&](NodeId other) {
        return r.runs(other) && r.is_open(id, other) && r.is_open(other, id);
      };
      const auto in = [&](const std::vector<NodeId>& half) {
        return lists(half, id) == itself &&
               falls_short({half, {}, {}, {}}, reaches, s.number(2), s.number(3));
      };
      return in(r.node(id).members.voters) || in(r.node(id).members.outgoing);
    };
  };
  book.claim("{1} reaches only {2} of the {3} voters that it needs, itself included",
             reaches_only(true));
  book.claim(
      "{1} can exchange messages with only {2} of the {3} voters that it needs, itself included",
      reaches_only(true));
  book.claim("{1} reaches only {2} of the {3} voters that it needs", reaches_only(false));
  book.claim("{1} reaches at most {2} of the {3} voters that it needs",
             [](const Said& s, Reading& r) {
               return falls_short(
                   r.node(s.node(1)).members, [&](NodeId voter) { return r.runs(voter); },
                   s.number(2), s.number(3));
             });
  book.claim("{1} is only among the old voters, and loses its vote when the change of members ends",
             [](const Said& s, Reading& r) {
               const raft::ConfState& members = r.node(s.node(1)).members;
               return lists(members.outgoing, s.node(1)) && !lists(members.voters, s.node(1));
             });
  book.claim("{1} also takes itself for the leader, in term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).leads() && r.node(s.node(1)).term == s.number(2);
  });
  book.claim("{1} has begun a transfer of the leadership to {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).transferee == s.node(2); });
  book.claim("first {1} has to know that {2} has entry {3}", [](const Said& s, Reading& r) {
    r.entry = r.node(s.node(1)).last_entry();
    return r.entry.index == s.number(3) && !r.counts(s.node(1), s.node(2), s.number(3));
  });
}

bool has_voted_for(const Reading& r, NodeId voter, NodeId candidate) {
  return r.exists(voter) && r.node(voter).term == r.that_term && r.node(voter).vote == candidate;
}

void add_vacancy(WhyBook& book) {
  book.claim("a leader needs {1} votes, and only {2} of the {3} voters can vote", [](const Said& s,
                                                                                     Reading& r) {
    return s.number(1) == s.number(3) / 2 + 1 && nobody_wins(r) && r.any_node([&](NodeId id) {
      return falls_short(
          r.node(id).members, [&](NodeId voter) { return r.runs(voter); }, s.number(2),
          s.number(1));
    });
  });
  book.claim("no node that runs may start an election", [](const Said&, Reading& r) {
    return !r.any_node([&](NodeId id) { return r.may_lead(id); });
  });
  book.claim("no node that may lead can reach a majority", [](const Said&, Reading& r) {
    return !r.any_node([&](NodeId id) { return is_eligible(r, id); }) && nobody_wins(r);
  });
  book.claim("the election of {1} cannot succeed, and {2}", [](const Said& s, Reading& r) {
    const auto none_succeeds = [&](const sim::Cluster& now) {
      Trial copy(now);
      copy.stop_election_timers();
      return !copy.play_until(
          [&](const Fact& fact) {
            return fact.role == raft::Role::kLeader && lists(s.nodes(1), fact.node);
          },
          sim::ticks(30));
    };
    return r.survives(none_succeeds) && !r.any_node([&](NodeId id) {
      return r.is_candidate(id) != lists(s.nodes(1), id) ||
             (r.is_candidate(id) && is_eligible(r, id) && !r.is_hopeless(id));
    });
  });
  book.claim("no election is running, and {1}", [](const Said&, Reading& r) {
    return !r.any_node([&](NodeId id) { return r.is_candidate(id); });
  });
  book.claim("the votes of term {1} are split ({2}), and a leader needs {3}", [](const Said& s,
                                                                                 Reading& r) {
    r.that_term = s.number(1);
    const auto stays_vacant = [&](const sim::Cluster& now) {
      Trial copy(now);
      copy.stop_election_timers();
      return !copy.play_until([&](const Fact& fact) {
        return fact.role == raft::Role::kLeader && fact.term.value == r.that_term;
      });
    };
    // No candidate may still win with the votes that are open.
    return r.survives(stays_vacant) && !r.any_node([&](NodeId id) {
      const auto may_vote = [&](NodeId voter) {
        // A candidate asks only once in a term.
        const auto found_it_down = [&](const Fact& fact) {
          return goes(fact, FactKind::kDrop, id, voter) && fact.message_type == "vote" &&
                 fact.content->term.value == r.that_term &&
                 fact.detail == sim::Detail(sim::Loss::kReceiverDown);
        };
        return has_voted_for(r, voter, id) ||
               (r.runs(voter) && r.last(found_it_down) == nullptr && r.is_open(id, voter) &&
                r.is_open(voter, id) &&
                (r.node(voter).term < r.that_term || r.node(voter).vote == raft::kNoNode));
      };
      return has_voted_for(r, id, id) && is_majority(r.node(id).members, may_vote);
    });
  });
  book.claim("{1} for {2}", [](const Said& s, Reading& r) {
    const std::vector<NodeId> all = r.record.nodes(r.now);
    return s.number(1) ==
           static_cast<std::uint64_t>(std::count_if(all.begin(), all.end(), [&](NodeId id) {
             return votes_in(r.node(s.node(2)).members, id) && has_voted_for(r, id, s.node(2));
           }));
  });
  book.states_nothing({"a new election begins when a timer fires"});
}

}  // namespace

void add_election_claims(WhyBook& book) {
  add_election_conditions(book);
  add_standing(book);
  add_vacancy(book);
}

}  // namespace claims
