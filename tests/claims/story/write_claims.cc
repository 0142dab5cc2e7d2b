// The claims about writes and entries. To a reader, “x=5” is the write: all entries with that
// label.
#include <algorithm>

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

// True if the write is in no log, never will be, and its client does not send it again.
bool is_lost(const Reading& r, const Entries& entries) {
  const auto brings_back = [&](const Fact& fact) {
    return fact.kind == FactKind::kAppend &&
           std::any_of(fact.entries.begin(), fact.entries.end(), [&](const raft::EntryPtr& one) {
             return std::ranges::count(entries, EntryName{one->index.value, one->term.value}) > 0;
           });
  };
  const auto is_retried = [&](EntryName one) {
    const sim::RequestView* request = r.run->request_in(one);
    return request != nullptr && !sim::is_read(request->request.operation) &&
           r.run->may_retry(*request, r.now());
  };
  return !entries.empty() && r.run->logs(entries, r.now()) == 0 &&
         !r.run->any_committed(entries, r.run->end()) &&
         std::none_of(entries.begin(), entries.end(), is_retried) &&
         r.run->first(r.now() + 1, r.run->end(), brings_back) == nullptr;
}

// True if in this step each node has put a leader's entry in the place of this one.
bool is_replaced_at(const Reading& r, EntryName entry, const std::vector<NodeId>& nodes) {
  return std::all_of(nodes.begin(), nodes.end(), [&](NodeId id) {
    return !r.run->holds(id, entry, r.now()) && r.fact([&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate && fact.node == id &&
             r.run->holds(id, entry, fact.event - 1) && !r.run->holds(id, entry, fact.event) &&
             r.run->term_at(id, entry.index, fact.event) != 0;
    });
  });
}

// Makes the dropped copy the "it". `index` 0 stands for any.
bool drops_copy(const Said& said, const Reading& r, std::uint64_t index) {
  for (const EntryName one : r.run->labelled(said.text(2), r.now())) {
    if ((index != 0 && one.index != index) || !is_replaced_at(r, one, said.nodes(1))) continue;
    r.memory->it = {one};
    return true;
  }
  return false;
}

Entries tries_of_it(const Reading& r) { return r.run->tries(r.memory->it.at(0), r.now()); }

// The nodes count by the members of the leader, or without one, by those of a running node.
bool is_a_majority(const Reading& r, std::uint64_t count) {
  const NodeId leader = r.run->leader(r.now());
  const std::vector<NodeId> all =
      leader == raft::kNoNode ? r.run->nodes(r.now()) : std::vector{leader};
  return std::any_of(all.begin(), all.end(), [&](NodeId id) {
    const raft::ConfState& members = r.node(id).members;
    return members.outgoing.empty() && members.voters.size() / 2 + 1 == count &&
           members.voters.size() == r.run->nodes(r.now()).size();
  });
}

// True if no committed entry stands in its way.
bool can_commit(const Reading& r, EntryName entry) {
  for (std::uint64_t index = 1; index <= entry.index; ++index) {
    const std::vector<Commit> all = r.run->commits(index, r.now());
    if (!all.empty() && (index == entry.index || all.back().name.term > entry.term)) return false;
  }
  return true;
}

bool is_confirmed(const Reading& r, NodeId leader, EntryName entry) {
  return is_majority(r.node(leader).members, [&](NodeId id) {
    if (id == leader) return r.node(leader).durable >= entry.index;
    return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.node == leader && fact.content != nullptr &&
             fact.content->type == raft::MessageType::kAppendReply && fact.content->from == id &&
             !fact.content->reject && fact.content->term.value == entry.term &&
             fact.content->index.value >= entry.index;
    });
  });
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

void add_removal_claims(StoryBook& book) {
  book.claim("The cluster loses {1}", [](const Said& said, Reading& r) {
    // With its label, even an entry stands for its write.
    Entries entries = named(said.clause(1), r, r.run->end());
    if (entries.size() == 1) entries = r.run->tries(entries[0], r.run->end());
    return r.run->logs(entries, r.from.events) > 0 && is_lost(r, entries);
  });
  book.claim("The leader's log has another entry at index {1}, so {2} is removed from {3}.",
             [](const Said& said, Reading& r) {
               const Entries& it = bring_up(said, 2, r);
               return it.size() == 1 && it[0].index == said.number(1) &&
                      is_replaced_at(r, it[0], said.nodes(3));
             });
  book.claim(
      "The leader's log has another entry at index {1}, so {2}.",
      [](const Said& said, Reading& r) { return drops_copy(said.clause(2), r, said.number(1)); });
  for (const char* key : {"{1} drops its copy of “{2}”", "{1} drop their copies of “{2}”"}) {
    book.claim(key,
               [](const Said& said, Reading& r) { return !r.is_title || drops_copy(said, r, 0); });
  }
}

void add_try_claims(StoryBook& book) {
  book.claim("The second try is committed, as entry {1}.", [](const Said& said, Reading& r) {
    const EntryName second = tries_of_it(r).at(1);
    return second.index == said.number(1) && r.run->commit(second, r.now());
  });
  const auto other_try = [](const Reading& r, const std::function<bool(EntryName)>& fits) {
    return std::ranges::any_of(
        tries_of_it(r), [&](EntryName one) { return one != r.memory->it.at(0) && fits(one); });
  };
  book.claim("Another try is committed, as entry {1}.", [=](const Said& said, Reading& r) {
    return other_try(r, [&](EntryName one) {
      return one.index == said.number(1) && r.run->commit(one, r.now());
    });
  });
  book.claim("Another try of this write is in a log, as entry {1} of term {2}.",
             [=](const Said& said, Reading& r) {
               return other_try(r, [&](EntryName one) {
                 return one == named(said, r, 0)[0] && r.run->logs({one}, r.now()) > 0;
               });
             });
  book.claim("This write has reached a leader again: it was already entry {1} of term {2}.",
             [](const Said& said, Reading& r) {
               const EntryName first = tries_of_it(r).at(0);
               return first == named(said, r, 0)[0] && first != r.memory->it.at(0);
             });
  book.claim("The write is not lost yet: its client still waits, and can try again.",
             [](const Said&, Reading& r) {
               const sim::RequestView* request = r.run->request_in(r.memory->it.at(0));
               return request != nullptr && r.run->may_retry(*request, r.now());
             });
}

void add_standing_claims(StoryBook& book) {
  book.claim("{1} is on {2} of {3} disks, and is not committed.", [](const Said& said, Reading& r) {
    bring_up(said, 1, r);
    return is_on_disks(r, said.number(2), said.number(3)) && !is_committed(r);
  });
  book.claim("{1} is not a voter, so its copy does not count.", [](const Said& said, Reading& r) {
    return r.run->holds(said.node(1), r.memory->it.at(0), r.now()) &&
           std::ranges::any_of(r.run->nodes(r.now()), [&](NodeId id) {
             return !votes_in(r.node(id).members, said.node(1));
           });
  });
  book.claim("It needs {1}.", [](const Said& said, Reading& r) {
    return is_a_majority(r, said.number(1)) && can_commit(r, r.memory->it.at(0)) &&
           r.run->disks(r.memory->it, r.now()) < said.number(1);
  });
  book.claim("Only a leader can commit it.", [](const Said&, Reading& r) {
    return r.run->leaders(r.now()).empty() && can_commit(r, r.memory->it.at(0));
  });
  book.claim("It is from an older term, so it commits only with an entry of term {1}.",
             [](const Said& said, Reading& r) {
               const NodeId leader = r.run->leader(r.now());
               const EntryName entry = r.memory->it.at(0);
               return r.node(leader).term == said.number(1) && entry.term < said.number(1) &&
                      r.run->holds(leader, entry, r.now());
             });
  book.claim("The leader commits it when a majority has confirmed it.",
             [](const Said&, Reading& r) {
               const NodeId leader = r.run->leader(r.now());
               const EntryName entry = r.memory->it.at(0);
               return r.node(leader).term == entry.term && r.run->holds(leader, entry, r.now()) &&
                      can_commit(r, entry) && !is_confirmed(r, leader, entry);
             });
  book.claim("All running nodes have committed up to index {1}.", [](const Said& said, Reading& r) {
    const std::vector<NodeId> all = r.run->running(r.now());
    return !all.empty() && std::ranges::all_of(all, [&](NodeId id) {
      return r.node(id).commit == said.number(1) && std::ranges::all_of(all, [&](NodeId other) {
               // A damaged log lacks an entry that its node has committed.
               const raft::EntryPtr one = r.node(id).entry(said.number(1)),
                                    two = r.node(other).entry(said.number(1));
               return one == nullptr || two == nullptr || *one == *two;
             });
    });
  });
}

bool is_committed_by_a_leader(const Reading& r) {
  return std::ranges::any_of(r.memory->it, [&](EntryName one) {
    const std::optional<Commit> commit = r.run->commit(one, r.now());
    return commit && r.has(commit->event) &&
           r.run->first(commit->event, commit->event, [&](const Fact& fact) {
             return fact.kind == FactKind::kCommit && fact.role == raft::Role::kLeader;
           });
  });
}

void add_fate_claims(StoryBook& book) {
  book.states_nothing(
      {"Being in a log is not enough.",
       "A disk that works keeps an entry until a leader has another entry in its place."});
  book.claim("What happens to {1} in the next step?", [](const Said& said, Reading& r) {
    return r.run->logs(bring_up(said, 1, r), r.from.events) > 0;
  });
  // A reader who sees the write committed takes this option to be right, whichever try it was.
  book.claim("It gets committed", [](const Said&, Reading& r) {
    return r.is_marked(is_committed(r) || r.run->any_committed(tries_of_it(r), r.now()));
  });
  book.claim("It is removed from all logs", [](const Said&, Reading& r) {
    return r.is_marked(!is_committed(r) && !is_in_a_log(r));
  });
  book.claim("It stays in a log, but is not committed", [](const Said&, Reading& r) {
    return r.is_marked(!is_committed(r) && is_in_a_log(r));
  });
  book.claim("A leader commits it.",
             [](const Said&, Reading& r) { return is_committed_by_a_leader(r); });
  book.claim("A leader commits it, and then it stays for good.", [](const Said&, Reading& r) {
    return is_committed_by_a_leader(r) && r.run->logs(r.memory->it, r.run->end()) > 0 &&
           r.run->commits(r.memory->it.at(0).index, r.run->end()).size() == 1;
  });
  book.claim("It was never committed, so nothing protects it. No log keeps it.",
             [](const Said&, Reading& r) { return !is_committed(r) && !is_in_a_log(r); });
  book.claim("It is on {1} of {2} disks, and no leader has committed it.",
             [](const Said& said, Reading& r) {
               return is_on_disks(r, said.number(1), said.number(2)) && !is_committed(r);
             });
  book.claim("The first copy, entry {1} of term {2}, gets committed", [](const Said& said,
                                                                         Reading& r) {
    const EntryName first = r.memory->it.at(0);
    return first == named(said, r, 0)[0] && r.is_marked(r.run->commit(first, r.now()).has_value());
  });
  for (const char* key : {"{1} drops its copy, and the second try is committed",
                          "{1} drop their copies, and the second try is committed"}) {
    book.claim(key, [](const Said& said, Reading& r) {
      const Entries tries = tries_of_it(r);
      const bool dropped = std::ranges::all_of(said.nodes(1), [&](NodeId id) {
        return r.run->holds(id, tries.at(0), r.from.events) &&
               !r.run->holds(id, tries.at(0), r.now());
      });
      return r.is_marked(dropped && r.run->commit(tries.at(1), r.now()));
    });
  }
  book.claim("The write is lost",
             [](const Said&, Reading& r) { return r.is_marked(is_lost(r, r.memory->it)); });
  book.claim("The first copy was never committed, and no log keeps it.",
             [](const Said&, Reading& r) {
               const Entries first = {r.memory->it.at(0)};
               return !r.run->any_committed(first, r.now()) && r.run->logs(first, r.now()) == 0;
             });
}

void add_waiting_claims(StoryBook& book) {
  book.claim("Why has {1} not committed {2}?", [](const Said& said, Reading& r) {
    r.memory->now = r.from.events;
    r.memory->node = said.node(1);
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

void add_lagging_claims(StoryBook& book) {
  book.states_nothing({"A follower learns from the leader which entries are committed."});
  book.claim("Entry {1} is committed. Does {2} know that after the next step?",
             [](const Said& said, Reading& r) {
               r.memory->it = {r.run->commits(said.number(1), r.from.events).at(0).name};
               r.memory->node = said.node(2);
               return r.run->node(said.node(2), r.from.events).commit < said.number(1);
             });
  for (const bool yes : {true, false}) {
    book.claim(yes ? "Yes, it has learned that" : "No, it is still behind",
               [yes](const Said&, Reading& r) {
                 const bool knows = r.node(r.memory->node).commit >= r.memory->it.at(0).index;
                 return r.is_marked(knows == yes);
               });
  }
  book.claim("The commit index of {1} is then {2}.", [](const Said& said, Reading& r) {
    return r.node(said.node(1)).commit == said.number(2);
  });
}

}  // namespace

void add_write_claims(StoryBook& book) {
  add_name_claims(book);
  add_removal_claims(book);
  add_try_claims(book);
  add_standing_claims(book);
  add_fate_claims(book);
  add_waiting_claims(book);
  add_lagging_claims(book);
}

}  // namespace claims
