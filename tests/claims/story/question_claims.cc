// The claims of the questions about a node that returns, and about a candidate that cannot win.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

using Change = std::function<bool(const NodeState& before, const NodeState& after)>;

// The option is right if the node of the question changes in this way.
void option(StoryBook& book, std::string_view key, const Change& fits) {
  book.claim(key, [fits](const Said&, Reading& r) {
    return r.is_marked(fits(r.run->node(r.memory->node, r.from.events), r.node(r.memory->node)));
  });
}

void add_restart_claims(StoryBook& book) {
  book.claim("{1} was the leader. In which role does it restart?",
             [](const Said& said, Reading& r) {
               r.memory->node = said.node(1);
               const Fact* crash = r.run->last(0, r.from.events, [&](const Fact& fact) {
                 return fact.kind == FactKind::kCrash && fact.node == said.node(1);
               });
               return crash != nullptr && !r.run->node(said.node(1), r.from.events).runs() &&
                      r.run->node(said.node(1), crash->event - 1).leads();
             });
  option(book, "As a follower",
         [](auto&, auto& after) { return after.role == sim::RoleName::kFollower; });
  option(book, "As a candidate",
         [](auto&, auto& after) { return after.role == sim::RoleName::kCandidate; });
  option(book, "As a leader", [](auto&, auto& after) { return after.leads(); });
  book.states_nothing(
      {"Term, vote and log are on the disk. The role is not, so each node starts as a follower.",
       "A node starts an election only when its timer has run out.",
       "A node does not store its role. To lead again, it must win an election."});
}

bool is_sent_a_snapshot(const Reading& r) {
  return nullptr != r.fact([&](const Fact& fact) {
    return fact.message_type == "snapshot-chunk" && fact.to.node == r.memory->node;
  });
}

void add_snapshot_claims(StoryBook& book) {
  book.claim("How does {1} catch up?", [](const Said& said, Reading& r) {
    r.memory->node = said.node(1);
    return r.run->node(said.node(1), r.from.events).last <
           r.run->node(r.run->leader(r.from.events), r.from.events).last;
  });
  for (const bool snapshot : {true, false}) {
    book.claim(snapshot ? "It gets a snapshot" : "It gets the missing entries",
               [snapshot](const Said&, Reading& r) {
                 return r.is_marked(is_sent_a_snapshot(r) == snapshot);
               });
  }
  book.claim("It cannot catch up", [](const Said&, Reading& r) {
    const bool grows =
        r.node(r.memory->node).last > r.run->node(r.memory->node, r.from.events).last;
    return r.is_marked(!grows && !is_sent_a_snapshot(r));
  });
  book.claim("{1} needs entry {2} next, and the log of {3} begins at entry {4}.",
             [](const Said& said, Reading& r) {
               return r.run->node(said.node(1), r.from.events).last + 1 == said.number(2) &&
                      r.run->node(said.node(3), r.from.events).first == said.number(4);
             });
  book.states_nothing(
      {"The leader cannot send entries that it has compacted.",
       "A leader sends a snapshot only if it has compacted an entry that is needed.",
       "Compaction loses nothing: the store holds the result of the dropped entries."});
}

void add_reunion_claims(StoryBook& book) {
  book.claim("{1} and {2} can talk again. What does {1} do?", [](const Said& said, Reading& r) {
    r.memory->node = said.node(1);
    return r.run->node(said.node(1), r.from.events).leads() &&
           r.run->can_talk(said.node(1), said.node(2), r.now());
  });
  option(book, "It stays leader",
         [](auto& before, auto& after) { return after.leads() && after.term == before.term; });
  option(book, "It steps down", [](auto&, auto& after) { return !after.leads(); });
  book.claim("{1} had a higher term than {2}.", [](const Said& said, Reading& r) {
    return r.run->node(said.node(1), r.from.events).term >
           r.run->node(said.node(2), r.from.events).term;
  });
  book.claim("{1} was in term {2}, and {3} in term {4}.", [](const Said& said, Reading& r) {
    return r.run->node(said.node(1), r.from.events).term == said.number(2) &&
           r.run->node(said.node(3), r.from.events).term == said.number(4);
  });
  book.states_nothing(
      {"Two leaders last only as long as the older one hears nothing of the newer term.",
       "Even a leader with a majority gives way to a higher term.",
       "Only a higher term would end its leadership.",
       "A leader that sees a higher term becomes a follower.",
       "A pre-vote raises no term, so it cannot depose a leader."});
}

void add_candidate_claims(StoryBook& book) {
  for (const bool trial : {false, true}) {
    book.claim(trial ? "Pre-vote is on, and the timer of {1} runs out. What happens?"
                     : "The timer of {1} runs out. What happens?",
               [trial](const Said& said, Reading& r) {
                 r.memory->node = said.node(1);
                 return !r.run->can_win(said.node(1), r.from.events) &&
                        r.fact([&](const Fact& fact) {
                          return fact.kind == FactKind::kRole && fact.node == said.node(1) &&
                                 fact.core.reason == raft::Reason::kElectionTimeout &&
                                 (fact.role == raft::Role::kPreCandidate) == trial;
                        });
               });
  }
  option(book, "It becomes leader", [](auto&, auto& after) { return after.leads(); });
  option(book, "It loses, but its term rises",
         [](auto& before, auto& after) { return !after.leads() && after.term > before.term; });
  option(book, "Its term stays the same",
         [](auto& before, auto& after) { return after.term == before.term; });
  book.states_nothing({"A majority counts all voters, also those that a node cannot reach.",
                       "A candidate raises its term first, before it knows whether it can win.",
                       "It first asks whether it could win, and no majority answers.",
                       "A node cannot know that it is hopeless, so it starts an election anyway."});
}

void add_successor_claims(StoryBook& book) {
  book.claim("The order reaches {1}. What does it do?", [](const Said& said, Reading& r) {
    r.memory->node = said.node(1);
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message_type == "timeout-now" &&
             fact.node == said.node(1);
    });
  });
  option(book, "It leads the same term",
         [](auto& before, auto& after) { return after.leads() && after.term == before.term; });
  option(book, "It starts an election",
         [](auto& before, auto& after) { return after.term > before.term; });
  option(book, "It waits for its timer",
         [](auto& before, auto& after) { return !after.leads() && after.term == before.term; });
  book.claim("Will the next leader have the entry for “{1}”?", [](const Said& said, Reading& r) {
    for (const sim::RequestView& one : r.run->requests()) {
      if (shows(said.text(1), sim::describe(one.request)) &&
          r.run->outcome(one, r.from.events) == sim::Outcome::kOk)
        r.memory->it = r.run->entries_of(one);
    }
    return !r.memory->it.empty() && wins(r, r.leader(), r.node(r.leader()).term);
  });
  const auto leader_has_it = [](const Reading& r) {
    return std::ranges::any_of(
        r.memory->it, [&](EntryName name) { return r.run->holds(r.leader(), name, r.now()); });
  };
  book.claim("Yes, whoever wins",
             [=](const Said&, Reading& r) { return r.is_marked(leader_has_it(r)); });
  book.claim("No, it is gone",
             [=](const Said&, Reading& r) { return r.is_marked(!leader_has_it(r)); });
  book.claim("Only with luck",
             [](const Said&, Reading& r) { return r.is_marked(!r.run->violations().empty()); });
  book.states_nothing({"A term has at most one leader, so nobody can pass it on.",
                       "Even a chosen successor needs a new term, and the votes of a majority.",
                       "The order is there to save this wait.",
                       "A majority has stored it, and none of them votes for a log that lacks it.",
                       "The timers choose who tries, but the voters check the candidate's log.",
                       "A committed entry is not just on the old leader's disk."});
}

}  // namespace

void add_question_claims(StoryBook& book) {
  add_restart_claims(book);
  add_snapshot_claims(book);
  add_reunion_claims(book);
  add_candidate_claims(book);
  add_successor_claims(book);
}

}  // namespace claims
