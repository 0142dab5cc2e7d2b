// The claims about logs that are repaired, filled or compacted, and about changes of the members.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

void add_repair_claims(StoryBook& book) {
  book.quotation("{1} removes {2}", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate && fact.node == r.names(said.node(1)) &&
             fact.core.index.value == said.clause(2).number(1);
    });
  });
  book.states_nothing({"where two logs conflict, the leader's entries win",
                       "A leader keeps trying until each follower has its log."});
}

void add_catch_up_claims(StoryBook& book) {
  book.claim("{1} sends {2} a snapshot", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.message_type == "snapshot-chunk" &&
             fact.node == said.node(1) && fact.to.node == said.node(2);
    });
  });
}

// Returns the members of the leader if the step changes them, because it decides about commits.
// Otherwise, returns those of the node that has applied the step's newest change.
const raft::ConfState& new_members(const Reading& r) {
  const Fact* newest = nullptr;
  for (const Fact& fact : r.run->facts()) {
    const auto rank = [&](const Fact& one) {
      return std::pair(one.node == r.leader(), one.commit);
    };
    if (r.has(fact.event) && fact.kind == FactKind::kConfig &&
        (newest == nullptr || rank(fact) > rank(*newest)))
      newest = &fact;
  }
  if (newest == nullptr) throw std::invalid_argument("the members do not change");
  r.gives<sim::Change>([](const auto&) { return true; });
  return r.node(newest->node).members;
}

void add_member_claims(StoryBook& book) {
  book.claim("{1} becomes a learner", [](const Said& said, Reading& r) {
    return lists(new_members(r).learners, said.node(1));
  });
}

void add_member_question_claims(StoryBook& book) {
  book.claim("How many copies on voters will a commit need?",
             [](const Said&, Reading& r) { return new_members(r).outgoing.empty(); });
  book.claim("{1} copies", [](const Said& said, Reading& r) {
    return r.is_marked(said.number(1) == new_members(r).voters.size() / 2 + 1);
  });
  for (const char* key : {"Only voters count, and there are still {1}.",
                          "That is more than half of the {1} voters."}) {
    book.claim(key, [](const Said& said, Reading& r) {
      return new_members(r).voters.size() == said.number(1);
    });
  }
  book.states_nothing({"Half of the voters, or fewer, are no majority.",
                       "A learner gets copies, but they do not count.",
                       "A commit needs just a majority, and no more."});
}

}  // namespace

void add_log_claims(StoryBook& book) {
  add_repair_claims(book);
  add_catch_up_claims(book);
  add_member_claims(book);
  add_member_question_claims(book);
}

}  // namespace claims
