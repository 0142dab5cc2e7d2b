// The claims about writes and entries. To a reader, “x=5” is the write: all entries with that
// label.
#include <algorithm>

#include "tests/claims/counts.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

Entries named(const Said& name, const Reading& r, Event by) {
  if (name.key() == "“{1}”") return r.run->labelled(name.text(1), by);
  return {{name.number(1), name.number(2)}};
}

// Makes the name in this place the "it" of later sentences.
const Entries& bring_up(const Said& said, std::size_t place, const Reading& r) {
  return r.memory->it = named(said.clause(place), r, r.now());
}

bool is_committed(const Reading& r) { return r.run->any_committed(r.memory->it, r.now()); }
bool is_in_a_log(const Reading& r) { return r.run->logs(r.memory->it, r.now()) > 0; }

bool is_on_disks(const Reading& r, std::uint64_t disks, std::uint64_t of) {
  return r.run->disks(r.memory->it, r.now()) == disks && r.run->nodes(r.now()).size() == of;
}

void add_name_claims(StoryBook& book) {
  book.claim("“{1}”",
             [](const Said& said, Reading& r) { return !named(said, r, r.now()).empty(); });
  book.claim("entry {1} of term {2}", [](const Said& said, Reading& r) {
    return r.run->entry({said.number(1), said.number(2)}) != nullptr;
  });
  book.claim("entry {1} of term {2} (“{3}”)", [](const Said& said, Reading& r) {
    return std::ranges::count(r.run->labelled(said.text(3), r.now()), named(said, r, 0)[0]) == 1;
  });
}

void add_commit_claims(StoryBook& book) {
  book.states_nothing({"An older entry commits only together with one of the leader's own term."});
}

void add_fate_claims(StoryBook& book) {
  book.claim("What happens to {1}?", [](const Said& said, Reading& r) {
    return bring_up(said, 1, r).size() == 1 && r.run->logs(r.memory->it, r.from.events) > 0;
  });
  book.claim("It gets committed",
             [](const Said&, Reading& r) { return r.is_marked(is_committed(r)); });
  book.claim("It is removed", [](const Said&, Reading& r) {
    return r.is_marked(!is_committed(r) && !is_in_a_log(r));
  });
  book.claim("It stays, uncommitted", [](const Said&, Reading& r) {
    return r.is_marked(!is_committed(r) && is_in_a_log(r));
  });
  book.claim("The leader has it, and now reaches a majority.", [](const Said&, Reading& r) {
    const std::optional<Commit> commit = r.run->commit(r.memory->it.at(0), r.now());
    return commit && r.run->node(commit->node, commit->event - 1).leads() &&
           r.run->node(commit->node, commit->event - 1).term == r.memory->it.at(0).term;
  });
  book.claim("The leader commits an entry of its own term, and with it all earlier ones.",
             [](const Said&, Reading& r) {
               const std::optional<Commit> commit = r.run->commit(r.memory->it.at(0), r.now());
               if (!commit) return false;
               const NodeState& leader = r.run->node(commit->node, commit->event);
               const raft::EntryPtr newest = leader.entry(leader.commit);
               return newest == nullptr || newest->term.value == leader.term;
             });
  for (const char* key :
       {"A leader commits only entries of its own log, and the new leader lacks this one.",
        "It was never committed, so nothing protects it from a newer leader."})
    book.claim(key, [](const Said&, Reading& r) { return !is_committed(r) && !is_in_a_log(r); });
  book.states_nothing(
      {"A leader never removes an entry from its own log.",
       "A leader does not give up on an entry: it sends it until a majority has it.",
       "A follower does not keep an entry that conflicts with its leader's log.",
       "A leader does not step down just because it gets no answers."});
}

void add_why_claims(StoryBook& book) {
  const auto is_on_majority = [](const Reading& r) {
    return 2 * r.run->disks(r.memory->it, r.now()) > r.run->nodes(r.now()).size();
  };
  book.claim("A majority has stored {1}. Is it committed?", [=](const Said& said, Reading& r) {
    r.memory->now = r.from.events;
    return !bring_up(said, 1, r).empty() && is_on_majority(r);
  });
  book.claim("Yes, a majority is enough",
             [](const Said&, Reading& r) { return r.is_marked(is_committed(r)); });
  book.claim("No, not yet", [](const Said&, Reading& r) { return r.is_marked(!is_committed(r)); });
  book.states_nothing({"A leader counts copies only for entries of its own term."});
  book.claim("Why has {1} not committed {2}?", [](const Said& said, Reading& r) {
    r.memory->now = r.from.events;
    r.memory->writer = r.memory->node = said.node(1);
    const Entries& it = bring_up(said, 2, r);
    return !is_committed(r) && r.run->holds(said.node(1), it.at(0), r.now());
  });
  const auto voters = [](const Reading& r) { return r.node(r.memory->node).members.voters.size(); };
  book.claim("{1} waits for all nodes", [voters](const Said&, Reading& r) {
    return r.is_marked(voters(r) / 2 + 1 == r.run->nodes(r.now()).size());
  });
  book.claim("Too few disks hold it", [voters](const Said&, Reading& r) {
    return r.is_marked(r.run->disks(r.memory->it, r.now()) <= voters(r) / 2);
  });
  book.claim("{1} has stepped down", [](const Said& said, Reading& r) {
    return r.is_marked(!r.node(said.node(1)).leads());
  });
  book.claim(
      "A leader needs only a majority, which is {1} nodes here.",
      [voters](const Said& said, Reading& r) { return voters(r) / 2 + 1 == said.number(1); });
  book.claim("It is on {1} of {2} disks, and a majority is {3}.",
             [voters](const Said& said, Reading& r) {
               return is_on_disks(r, said.number(1), said.number(2)) &&
                      voters(r) == said.number(2) && voters(r) / 2 + 1 == said.number(3);
             });
}

}  // namespace

void add_write_claims(StoryBook& book) {
  add_name_claims(book);
  add_commit_claims(book);
  add_fate_claims(book);
  add_why_claims(book);
}

}  // namespace claims
