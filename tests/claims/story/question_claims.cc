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
  book.claim("What is it at first?", [](const Said&, Reading& r) {
    return !r.run->node(r.memory->node, r.from.events).runs();
  });
  option(book, "A follower with its old log", [](auto& before, auto& after) {
    return after.role == sim::RoleName::kFollower && after.last > 0 &&
           after.last_entry() == before.last_entry();
  });
  option(book, "A follower with no log", [](auto&, auto& after) { return after.last == 0; });
  option(book, "The leader again", [](auto&, auto& after) { return after.leads(); });
  book.states_nothing(
      {"Term, vote and log are on the disk. The role is not, so each node starts as a follower.",
       "A crash erases the memory, but the log is on the disk.",
       "A node does not store its role. To lead again, it must win an election."});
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
                 const bool installs = nullptr != r.fact([&](const Fact& fact) {
                   const auto* note = std::get_if<kv::Note>(&fact.detail);
                   return fact.node == r.memory->node && note != nullptr &&
                          note->kind == kv::NoteKind::kPlacedSnapshot;
                 });
                 return r.is_marked(installs == snapshot);
               });
  }
  option(book, "It cannot catch up",
         [](auto& before, auto& after) { return after.last <= before.last; });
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
  book.claim("{1} is in term {2}, and {3} in term {4}.", [](const Said& said, Reading& r) {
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
                 return !r.reaches_majority(said.node(1), r.from.events) &&
                        r.fact([&](const Fact& fact) {
                          return fact.kind == FactKind::kRole && fact.node == said.node(1) &&
                                 fact.core.reason == raft::Reason::kElectionTimeout &&
                                 (fact.role == raft::Role::kPreCandidate) == trial;
                        });
               });
  }
  option(book, "It becomes leader", [](auto&, auto& after) { return after.leads(); });
  option(book, "Only its term rises",
         [](auto& before, auto& after) { return !after.leads() && after.term > before.term; });
  option(book, "Its term stays the same",
         [](auto& before, auto& after) { return after.term == before.term; });
  book.states_nothing({"A majority counts all voters, also those that a node cannot reach.",
                       "A candidate raises its term first, before it knows whether it can win.",
                       "It first asks whether it could win, and no majority answers.",
                       "A node cannot know that it is hopeless, so it starts an election anyway."});
}

}  // namespace

void add_question_claims(StoryBook& book) {
  add_restart_claims(book);
  add_snapshot_claims(book);
  add_reunion_claims(book);
  add_candidate_claims(book);
}

}  // namespace claims
