// The claims about logs that are repaired, filled or compacted, and about changes of the members.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

bool has_note(const Fact& fact, kv::NoteKind kind) {
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  return note != nullptr && note->kind == kind;
}

// Returns the step's last truncation by the node that puts another entry in the place, or null.
const Fact* replacement(const Reading& r, NodeId id) {
  return r.fact([&](const Fact& fact) {
    if (fact.kind != FactKind::kTruncate || fact.node != id) return false;
    const std::uint64_t now = r.run->term_at(id, fact.core.index.value, fact.event);
    return now != 0 && now != fact.core.term.value;
  });
}

void add_repair_claims(StoryBook& book) {
  book.quotation("{1} removes {2}", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate && fact.node == r.names(said.node(1)) &&
             fact.core.index.value == said.clause(2).number(1);
    });
  });
  for (const bool committed : {false, true}) {
    book.claim(committed ? "{1} overwrites a committed entry" : "{1} replaces entries",
               [committed](const Said& said, Reading& r) {
                 const Fact* cut = replacement(r, r.names(said.node(1)));
                 return cut != nullptr &&
                        r.run->commit({cut->core.index.value, cut->core.term.value}, cut->event - 1)
                                .has_value() == committed;
               });
  }
  book.claim("The leader has another entry at index {1}.", [](const Said& said, Reading& r) {
    const Fact* cut = replacement(r, r.memory->node);
    return cut != nullptr && cut->core.index.value == said.number(1);
  });
  book.states_nothing(
      {"where two logs conflict, the leader's entries win",
       "A leader keeps trying until each follower has its log.",
       "The snapshot replaces the old log and store. Only later entries are sent one by one.",
       "A node stores a snapshot, and drops the entries that it covers.",
       "The entry “compact” lets each node drop these older entries. Its store holds their "
       "result."});
}

void add_catch_up_claims(StoryBook& book) {
  const auto each_has = [&](std::string_view key, const std::function<bool(const Fact&)>& fits) {
    book.claim(key, [fits](const Said& said, Reading& r) {
      return std::ranges::all_of(said.nodes(1), [&](NodeId id) {
        return nullptr != r.fact([&](const Fact& fact) { return fact.node == id && fits(fact); });
      });
    });
  };
  const auto gets_entries = [](const Fact& fact) {
    return fact.kind == FactKind::kAppend && fact.role != raft::Role::kLeader;
  };
  const auto gets_snapshot = [](const Fact& fact) {
    return has_note(fact, kv::NoteKind::kPlacedSnapshot);
  };
  each_has("{1} catches up", gets_entries);
  each_has("{1} catch up", gets_entries);
  each_has("{1} catches up with a snapshot", gets_snapshot);
  each_has("{1} catch up with a snapshot", gets_snapshot);
  book.claim("The leader {1} sends what is missing, from entry {2} on.",
             [=](const Said& said, Reading& r) {
               return nullptr != r.fact([&](const Fact& fact) {
                 return gets_entries(fact) && fact.core.peer == said.node(1) &&
                        fact.core.index.value == said.number(2);
               });
             });
  book.claim(
      "{1} needs entries that the leader has compacted. So the leader sends a snapshot of its "
      "store "
      "instead.",
      [](const Said& said, Reading& r) {
        return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
          return fact.has_core && fact.core.kind == raft::EventKind::kSnapshotSent &&
                 fact.core.peer == said.node(1) && r.run->node(fact.node, fact.event).first > 1;
        });
      });
  for (const bool one : {true, false}) {
    book.claim(one ? "{1} has refused an append, so the leader went back from entry {2} to entry "
                     "{3}, where the logs match."
                   : "{1} has refused {4} appends, so the leader walked back from entry {2} to "
                     "entry {3}, where the logs match.",
               [one](const Said& said, Reading& r) {
                 const Fact* repair = r.fact([&](const Fact& fact) {
                   return fact.kind == FactKind::kAppend && fact.node == said.node(1) &&
                          fact.core.index.value == said.number(3) + 1;
                 });
                 std::set<std::uint64_t> refused;
                 for (const Fact& fact : r.run->facts()) {
                   if (repair != nullptr && fact.id < repair->id && fact.node == said.node(1) &&
                       fact.core.kind == raft::EventKind::kAppendRefused &&
                       fact.term == repair->term && fact.core.index.value > said.number(3))
                     refused.insert(fact.core.index.value);
                 }
                 return refused.contains(said.number(2)) &&
                        refused.size() >= (one ? 1 : said.number(4));
               });
  }
  book.claim("{1} sends {2} a snapshot", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.message_type == "snapshot-chunk" &&
             fact.node == said.node(1) && fact.to.node == said.node(2);
    });
  });
  book.claim("The log is compacted up to entry {1}", [](const Said& said, Reading& r) {
    r.gives<sim::Compact>([](const auto&) { return true; });
    return std::ranges::any_of(r.run->nodes(r.now()),
                               [&](NodeId id) { return r.node(id).first == said.number(1) + 1; }) &&
           r.fact([](const Fact& fact) { return has_note(fact, kv::NoteKind::kCompacted); });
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
  book.claim("{1} becomes a voter",
             [](const Said& said, Reading& r) { return votes_in(new_members(r), said.node(1)); });
  book.claim("{1} becomes a learner", [](const Said& said, Reading& r) {
    return lists(new_members(r).learners, said.node(1));
  });
  book.claim("{1} is no longer a member", [](const Said& said, Reading& r) {
    return !votes_in(new_members(r), said.node(1)) && !lists(new_members(r).learners, said.node(1));
  });
  book.claim("The voters are now {1}", [](const Said& said, Reading& r) {
    return new_members(r).voters == said.nodes(1) && new_members(r).outgoing.empty();
  });
  book.claim("The old and the new voters decide together",
             [](const Said&, Reading& r) { return !new_members(r).outgoing.empty(); });
  book.claim(
      "Each decision now needs a majority of the old voters {1}, and also of the new voters {2}.",
      [](const Said& said, Reading& r) {
        return new_members(r).outgoing == said.nodes(1) && new_members(r).voters == said.nodes(2);
      });
  book.claim("The voters change in two steps.",
             [](const Said&, Reading& r) { return !new_members(r).outgoing.empty(); });
  book.claim("A second entry, C-new, ends the joint phase: now only the new voters count.",
             [](const Said&, Reading& r) {
               return new_members(r).outgoing.empty() &&
                      std::ranges::any_of(r.run->running(r.from.events), [&](NodeId id) {
                        return !r.run->node(id, r.from.events).members.outgoing.empty();
                      });
             });
  book.claim("That snapshot includes all entries up to {1}.", [](const Said& said, Reading& r) {
    const Fact* send = r.fact([](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.message_type == "snapshot-chunk";
    });
    return send != nullptr && r.node(send->node).applied >= said.number(1) &&
           r.node(send->node).first <= said.number(1) + 1;
  });
  book.claim("The leader has committed this change as an entry of the log.",
             [](const Said&, Reading& r) { return !new_members(r).voters.empty(); });
  for (const char* key : {"A majority is now {1} of {2} voters.",
                          "A learner gets the log, but has no vote, so no commit waits while it "
                          "catches up. A majority is still {1} of {2}."}) {
    book.claim(key, [](const Said& said, Reading& r) {
      return new_members(r).voters.size() == said.number(2) &&
             said.number(1) == said.number(2) / 2 + 1;
    });
  }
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
  book.claim(
      "It counts the copies of its own entry {1}, and that commits the older one, too.",
      [](const Said& said, Reading& r) {
        return std::ranges::any_of(r.run->commits(said.number(1), r.now()), [&](const Commit& one) {
          return r.has(one.event) && r.run->node(one.node, one.event).term == one.name.term;
        });
      });
}

}  // namespace claims
