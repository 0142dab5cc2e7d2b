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
         std::ranges::all_of(entries,
                             [&](EntryName one) { return r.run->is_lost(one, r.now()); }) &&
         r.run->first(r.now() + 1, r.run->end(), brings_back) == nullptr;
}

// True if in this step each node has cut this entry from its log.
bool is_replaced_at(const Reading& r, EntryName entry, const std::vector<NodeId>& nodes) {
  return std::all_of(nodes.begin(), nodes.end(), [&](NodeId id) {
    return !r.run->holds(id, entry, r.now()) && r.fact([&](const Fact& fact) {
      if (fact.kind != FactKind::kTruncate || fact.node != id) return false;
      const raft::EntryPtr had = r.run->node_before(id, fact).entry(entry.index);
      return had != nullptr && had->term.value == entry.term &&
             !r.run->holds(id, entry, fact.event);
    });
  });
}

// Makes the dropped copy the "it".
bool drops_copy(const Said& said, const Reading& r) {
  for (const EntryName one : r.run->labelled(said.text(2), r.now())) {
    if (!is_replaced_at(r, one, said.nodes(1))) continue;
    r.memory->it = {one};
    return true;
  }
  return false;
}

Entries tries_of_it(const Reading& r) { return r.run->tries(r.memory->it.at(0), r.now()); }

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
  for (const char* key : {"{1} drops its copy of “{2}”", "{1} drop their copies of “{2}”"})
    book.claim(key, [](const Said& said, Reading& r) { return drops_copy(said, r); });
  book.claim("The leader's log replaces entry {1} of term {2} at {3}",
             [](const Said& said, Reading& r) {
               return is_replaced_at(r, {said.number(1), said.number(2)}, said.nodes(3));
             });
  book.claim("Entry {1} of term {2} was in {3} logs, a majority, but it was never committed.",
             [](const Said& said, Reading& r) {
               r.memory->it = {{said.number(1), said.number(2)}};
               return r.run->logs(r.memory->it, r.from.events) == said.number(3) &&
                      2 * said.number(3) > r.run->nodes(r.from.events).size() && !is_committed(r);
             });
  book.claim("Entry {1} of term {2} was never committed.", [](const Said& said, Reading& r) {
    r.memory->it = {{said.number(1), said.number(2)}};
    return r.run->logs(r.memory->it, r.from.events) > 0 && !is_committed(r);
  });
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
  book.claim("Another try is in a log, as entry {1} of term {2}.",
             [=](const Said& said, Reading& r) {
               return other_try(r, [&](EntryName one) {
                 return one == named(said, r, 0)[0] && r.run->logs({one}, r.now()) > 0;
               });
             });
  book.claim("Its client still waits, and can try again.", [](const Said&, Reading& r) {
    const sim::RequestView* request = r.run->request_in(r.memory->it.at(0));
    return request != nullptr && r.run->may_retry(*request, r.now());
  });
}

// Makes the request's entry at this index the "it". False if it has none. A title names each
// request with these words that is open in the step.
bool has_entry(const Reading& r, std::uint64_t index, const std::function<bool(EntryName)>& fits) {
  for (const sim::RequestView& request : r.run->requests()) {
    if (sim::describe(request.request) != sim::describe(r.request().request) ||
        r.run->ending(request) <= r.from.events)
      continue;
    for (const EntryName one : r.run->entries_of(request)) {
      if (one.index != index || !fits(one)) continue;
      r.memory->request = &request;
      r.memory->it = {one};
      return true;
    }
  }
  return false;
}

void add_count_claims(StoryBook& book) {
  book.claim("The only voter commits it as soon as it has stored it.", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->entries_of(r.request()), [&](EntryName entry) {
      const std::optional<Commit> commit = r.run->commit(entry, r.now());
      const auto is_alone = [&](Event at) {
        return r.run->node(commit->node, at).members.voters.size() == 1;
      };
      return commit && (is_alone(commit->event - 1) || is_alone(commit->event));
    });
  });
  book.claim(
      "The first try of “{1}” has waited for it, so it appends that as entry {2}. The client has "
      "tried again at {3}.",
      [](const Said& said, Reading& r) {
        const Fact* append = r.fact([&](const Fact& fact) {
          return fact.kind == FactKind::kAppend && fact.node == r.memory->node &&
                 fact.role == raft::Role::kLeader && fact.core.index.value <= said.number(2) &&
                 said.number(2) <= fact.core.other_index.value;
        });
        return append != nullptr &&
               std::ranges::any_of(r.run->requests(), [&](const sim::RequestView& one) {
                 const Entries tries = r.run->entries_of(one);
                 const auto sends_again = [&](const Fact& fact) {
                   return fact.kind == FactKind::kSend && fact.from.client == one.client &&
                          fact.to.node == said.node(3);
                 };
                 return shows(said.text(1), sim::describe(one.request)) &&
                        std::ranges::count(tries, EntryName{said.number(2), append->term.value}) >
                            0 &&
                        r.run->first(one.call_event, r.now(), sends_again) != nullptr;
               });
      });
  book.quotation("It is committed as soon as it is on {1}.", [](const Said& said, Reading& r) {
    return std::ranges::any_of(r.run->entries_of(r.request()), [&](EntryName entry) {
      const Fact* commit = r.run->first(0, r.now(), [&](const Fact& fact) {
        return fact.kind == FactKind::kCommit && fact.term.value == entry.term &&
               fact.commit.value >= entry.index;
      });
      return commit != nullptr && r.run->commit(entry, r.now()) &&
             is_true_count(said.clause(1), *r.run, *commit);
    });
  });
}

void add_commit_claims(StoryBook& book) {
  const auto committed_as = [](const Said& said, Reading& r) {
    return has_entry(r, said.number(1),
                     [&](EntryName one) { return r.run->commit(one, r.now()).has_value(); });
  };
  book.claim("It is committed as entry {1}.", committed_as);
  book.claim("It is committed as entry {1}, but it finds another value than it expects.",
             [=](const Said& said, Reading& r) {
               return committed_as(said, r) && r.request().output == "false";
             });
  book.claim(
      "The client has tried again, so the write is in the log twice. It takes effect only once, as "
      "entry {1}.",
      [=](const Said& said, Reading& r) {
        const auto commits = [&](EntryName one) { return r.run->commit(one, r.now()).has_value(); };
        return committed_as(said, r) &&
               std::ranges::count_if(r.run->entries_of(r.request()), commits) > 1;
      });
  for (const std::string_view key :
       {"The leader {1} appends it as entry {2}.",
        "The leader {1} appends it as entry {2}, and sends it to its followers."}) {
    book.claim(key, [](const Said& said, Reading& r) {
      const auto sends = [&](const Fact& fact) {
        return fact.kind == FactKind::kSend && fact.node == said.node(1) && fact.to.client == 0;
      };
      if (said.key().ends_with("followers.") && r.fact(sends) == nullptr) return false;
      return has_entry(r, said.number(2), [&](EntryName one) {
        return nullptr != r.fact([&](const Fact& fact) {
          return fact.kind == FactKind::kAppend && fact.node == said.node(1) &&
                 fact.role == raft::Role::kLeader && fact.core.index.value == one.index &&
                 fact.term.value == one.term;
        });
      });
    });
  }
  add_count_claims(book);
  book.claim("{1} has appended it as entry {2}, but has not committed it.",
             [](const Said& said, Reading& r) {
               r.memory->writer = r.memory->node = said.node(1);
               return has_entry(r, said.number(2), [&](EntryName one) {
                 return r.run->holds(said.node(1), one, r.now()) && !r.run->commit(one, r.now());
               });
             });
  book.claim("It reaches only {1} of {2} voters, and a commit needs {3}.",
             [](const Said& said, Reading& r) {
               return r.reaches(r.memory->node, said.number(1), said.number(2)) &&
                      said.number(3) == said.number(2) / 2 + 1 && said.number(1) < said.number(3);
             });
  book.claim(
      "The leader {1} reaches only {2} of {3} voters. That is a majority, which is enough to "
      "commit.",
      [](const Said& said, Reading& r) {
        return r.leader() == said.node(1) &&
               r.reaches(r.leader(), said.number(2), said.number(3)) &&
               r.run->can_commit(r.leader(), r.now());
      });
  book.claim("A majority has moved on to term {1}, and ignores the old leader.",
             [](const Said& said, Reading& r) {
               return r.node(r.memory->node).term < said.number(1) &&
                      is_majority(r.node(r.leader()).members,
                                  [&](NodeId id) { return r.node(id).term >= said.number(1); });
             });
  book.claim("The new leader commits {1}", [](const Said& said, Reading& r) {
    return std::ranges::any_of(bring_up(said, 1, r), [&](EntryName one) {
      const std::optional<Commit> commit = r.run->commit(one, r.now());
      return commit && r.has(commit->event) &&
             r.run->node(commit->node, commit->event).term > one.term;
    });
  });
  book.claim("{1} has this entry from term {2} in its log.", [](const Said& said, Reading& r) {
    return r.memory->it.at(0).term == said.number(2) &&
           r.run->holds(said.node(1), r.memory->it.at(0), r.now());
  });
  book.states_nothing({"An older entry commits only together with one of the leader's own term.",
                       "A leader answers a write only when it is committed.",
                       "The leader appends each write to its log, and commits it as soon as a "
                       "majority has stored it."});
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
  book.claim("Now {1} is on {2} of {3} disks", [](const Said& said, Reading& r) {
    return r.run->disks(bring_up(said, 1, r), r.now()) == said.number(2) &&
           r.run->nodes(r.now()).size() == said.number(3);
  });
  const auto is_on_majority = [](const Reading& r) {
    return 2 * r.run->disks(r.memory->it, r.now()) > r.run->nodes(r.now()).size();
  };
  book.claim("That is a majority. The entry is from term {1}, and the leader {2} is in term {3}.",
             [=](const Said& said, Reading& r) {
               return is_on_majority(r) && r.memory->it.at(0).term == said.number(1) &&
                      r.node(said.node(2)).leads() && r.node(said.node(2)).term == said.number(3);
             });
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
  add_removal_claims(book);
  add_try_claims(book);
  add_commit_claims(book);
  add_fate_claims(book);
  add_why_claims(book);
}

}  // namespace claims
