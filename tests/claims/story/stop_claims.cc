// The claims of the wall's words for a decision, as a slide quotes them, and of close-ups.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

using raft::Role;

// Each of the named nodes has such a fact in the step.
template <class Fits>
void deed(StoryBook& book, std::initializer_list<std::string_view> keys, Fits fits) {
  for (const std::string_view key : keys) {
    book.quotation(key, [fits](const Said& said, Reading& r) {
      return std::ranges::all_of(said.nodes(1), [&](NodeId id) {
        const auto is_it = [&](const Fact& fact) { return fact.node == id && fits(said, r, fact); };
        // The step before may have shown the first answers of the same round.
        const Fact* own =
            r.run->last(said.nodes(1).size() > 1 || r.memory->message != 0 ? 0 : r.from.events + 1,
                        r.now(), is_it);
        r.deed(is_it);
        return own != nullptr;
      });
    });
  }
}

// Reads "entry 4", "entry 4 (x=1)" and "entries 2–4".
bool names_entries(const Said& said, const Reading& r, const Fact& fact, std::uint64_t first,
                   std::uint64_t last) {
  if (said.key() == "entries {1}–{2}") return said.number(1) == first && said.number(2) == last;
  if (said.key() == "up to entry {1}") return said.number(1) == last;
  if (said.key() == "entry {1}") return said.number(1) == last;
  const EntryName entry{last, r.run->term_at(fact.node, last, fact.event)};
  return names_entries(said.clause(1), r, fact, first, last) &&
         (!r.run->labels().contains(entry) || shows(said.text(2), r.run->labels().at(entry)));
}

void add_election_stops(StoryBook& book) {
  deed(book, {"{1} asks for votes in term {2}", "{1} ask for votes in term {2}"},
       [](const Said& said, const Reading&, const Fact& fact) {
         return fact.kind == FactKind::kRole && fact.role == Role::kCandidate &&
                fact.term.value == said.number(2);
       });
  deed(book, {"{1} asks for pre-votes", "{1} ask for pre-votes"},
       [](const Said&, const Reading&, const Fact& fact) {
         return fact.kind == FactKind::kRole && fact.role == Role::kPreCandidate;
       });
  const auto votes = [](bool granted, bool pre_vote) {
    return [=](const Said& said, const Reading&, const Fact& fact) {
      return fact.kind == FactKind::kVote && fact.core.granted == granted &&
             fact.core.pre_vote == pre_vote && fact.core.peer == said.node(2);
    };
  };
  deed(book, {"{1} grants {2} its vote", "{1} grant {2} their votes"}, votes(true, false));
  deed(book, {"{1} refuses {2} its vote", "{1} refuse {2} their votes"}, votes(false, false));
  deed(book, {"{1} grants {2} its pre-vote", "{1} grant {2} their pre-votes"}, votes(true, true));
  deed(book, {"{1} refuses {2} its pre-vote", "{1} refuse {2} their pre-votes"},
       votes(false, true));
  deed(book, {"{1} follows {2}"}, [](const Said& said, const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == Role::kFollower &&
           r.node(fact.node).leader == said.node(2);
  });
  deed(book, {"{1} becomes a follower"}, [](const Said&, const Reading&, const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == Role::kFollower;
  });
  book.quotation("it has the votes of {1}", [](const Said& said, Reading& r) {
    const Fact* win = r.run->last(r.memory->shown, r.memory->shown, [](const Fact& fact) {
      return fact.kind == FactKind::kRole && fact.role == Role::kLeader;
    });
    if (win == nullptr) return false;
    std::set<NodeId> voters{win->node};
    for (const Fact& fact : r.run->facts()) {
      if (fact.id < win->id && fact.kind == FactKind::kVote && fact.core.granted &&
          !fact.core.pre_vote && fact.core.peer == win->node && fact.term == win->term)
        voters.insert(fact.node);
    }
    // A joint configuration has two counts.
    const Said count = said.clause(1).clause(1);
    return count.values().size() != 2 ||
           (count.number(1) <= voters.size() && (2 * count.number(1) > count.number(2)) ==
                                                    said.clause(1).key().starts_with("a majority"));
  });
}

void add_log_stops(StoryBook& book) {
  deed(book, {"{1} appends {2}"}, [](const Said& said, const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kAppend &&
           names_entries(said.clause(2), r, fact, fact.core.index.value,
                         fact.core.other_index.value);
  });
  deed(book, {"{1} commits {2}"}, [](const Said& said, const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kCommit &&
           names_entries(said.clause(2), r, fact, r.run->node(fact.node, fact.event - 1).commit + 1,
                         fact.core.index.value);
  });
  deed(book, {"{1} counts {2} voters, so a majority is {3}"},
       [](const Said& said, const Reading&, const Fact& fact) {
         return fact.kind == FactKind::kConfig && fact.config.voters.size() == said.number(2) &&
                said.number(3) == said.number(2) / 2 + 1;
       });
  // The clause inside tells the command, which may be that of an earlier step.
  book.claim("{1} proposes to {2}", [](const Said& said, Reading& r) {
    const bool appends = r.deed([&](const Fact& fact) {
      return fact.kind == FactKind::kAppend && fact.node == said.node(1) &&
             fact.entries.back()->type != raft::EntryType::kNormal;
    });
    r.from = {};
    return appends;
  });
  book.claim("a local read skips Raft's checks", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->requests(), [&](const sim::RequestView& one) {
      return r.has(one.return_event) && one.request.read == sim::ReadMode::kLocal;
    });
  });
  book.claim("its place in the log went to another entry", [](const Said&, Reading& r) {
    return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
      return fact.kind == FactKind::kTruncate || fact.kind == FactKind::kSnapshot;
    });
  });
  book.claim("it is the client's retry of entry {1}, so the store skips it", [](const Said& said,
                                                                                Reading& r) {
    const Fact* fact = r.run->last(r.memory->shown, r.memory->shown, [](const Fact& one) {
      return one.kind == FactKind::kAppend || one.kind == FactKind::kCommit;
    });
    if (fact == nullptr) return false;
    const std::uint64_t index =
        (fact->kind == FactKind::kAppend ? fact->core.other_index : fact->core.index).value;
    const Entries tries =
        r.run->tries({index, r.run->term_at(fact->node, index, fact->event)}, r.now());
    return said.number(1) < index &&
           std::ranges::contains(tries, said.number(1), &EntryName::index);
  });
  book.claim("{1} needs only a majority, and knows of the copies on {2}", [](const Said& said,
                                                                             Reading& r) {
    const Fact* commit = r.run->first(r.memory->shown, r.memory->shown, [&](const Fact& fact) {
      return fact.kind == FactKind::kCommit && fact.node == said.node(1);
    });
    if (commit == nullptr) return false;
    const std::vector<NodeId> named = said.nodes(2);
    return is_majority(r.run->node(commit->node, commit->event - 1).members,
                       [&](NodeId id) { return lists(named, id); });
  });
}

// A rule of Raft claims that it is the one behind the title's deed.
void add_rules(StoryBook& book) {
  const auto rule = [&](std::string_view key, FactKind kind, std::optional<Role> role = {}) {
    book.claim(key, [=](const Said&, Reading& r) {
      return nullptr != r.fact([&](const Fact& fact) {
        return fact.kind == kind && (!role || fact.role == *role);
      });
    });
  };
  using enum FactKind;
  rule("a node that hears from no leader in time starts an election", kRole, Role::kCandidate);
  rule("a candidate needs the votes of a majority", kRole, Role::kCandidate);
  rule("a node first asks if it could win, so that it deposes no leader in vain", kRole,
       Role::kPreCandidate);
  rule("too many voters have refused, so no majority is left for it", kRole, Role::kFollower);
  rule("with check-quorum, a leader without a majority steps down", kRole, Role::kFollower);
  rule("a voter refuses a candidate whose log is behind its own", kVote);
  rule("a node has one vote in each term", kVote);
  rule("an entry is not safe until it is committed", kAppend, Role::kLeader);
  rule("a follower answers when the entry is on its disk", kAppend);
  rule("here a change counts once it is applied; in the paper, at once", kAppend);
  rule("a follower learns from its leader what is committed", kCommit);
  rule("it changes its store when it applies the entry", kCommit);
  rule("a new leader commits older entries only with one of its own: the no-op", kCommit,
       Role::kLeader);
  rule("older entries are committed together with entry {1} of the new term", kCommit,
       Role::kLeader);
  rule("a snapshot stands in for all entries up to its last one", kSnapshot);
  rule("a crash loses all that the disk has not stored", kCrash);
}

void add_close_ups(StoryBook& book) {
  const auto opened = [](const Reading& r, FactKind one, FactKind other) {
    const Fact* fact = r.run->first(0, r.now(), [&](const Fact& any) {
      return any.message == r.memory->message && (any.kind == one || any.kind == other);
    });
    if (fact == nullptr) throw std::invalid_argument("there is no such message");
    return fact;
  };
  book.quotation("Inside {1} from {2} to {3}", [=](const Said& said, Reading& r) {
    const Fact& sent = *opened(r, FactKind::kSend, FactKind::kDuplicate);
    return sent.from.node == said.node(2) && sent.to.node == said.node(3) &&
           (said.text(1) == "an answer") == sent.message_type.ends_with("reply");
  });
  book.claim("This close-up looks back at tick {1}. Read the message first, and then the checks.",
             [=](const Said& said, Reading& r) {
               return said.tick(1) == opened(r, FactKind::kReceive, FactKind::kDrop)->at;
             });
  book.states_nothing({"Inside {1}", "Its last step: {1}"});
}

}  // namespace

void add_stop_claims(StoryBook& book) {
  add_election_stops(book);
  add_log_stops(book);
  add_rules(book);
  add_close_ups(book);
  // The clauses inside tell commands on that side of the title's event.
  for (const bool before : {true, false}) {
    book.claim(before ? "Before that: {1}" : "Then: {1}", [before](const Said&, Reading& r) {
      // Without such an event, the title tells the step's last restart.
      const Fact* restart = r.run->last(r.from.events + 1, r.now(), [](const Fact& fact) {
        return fact.kind == FactKind::kRestart;
      });
      const bool follows_restart = before && r.memory->shown == 0 && restart != nullptr;
      const std::uint64_t present = follows_restart ? restart->event : r.memory->shown;
      (before ? r.to : r.from).events = present - (before ? 1 : 0);
      return present != 0;
    });
  }
  // The teacher's own point quotes an answer of Why, which has its claims in tests/claims/why.
  book.states_nothing({"How does it come about that {1}?",
                       "No decision of this run explains that: {1}", "a question about this run",
                       "answer"});
}

}  // namespace claims
