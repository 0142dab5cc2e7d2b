// Claims of the sentences about committing and applying an entry, and about being behind.
#include <algorithm>
#include <optional>

#include "tests/claims/trial.h"
#include "tests/claims/why/reading.h"

namespace claims {
namespace {

// Reads "entry 4:2" or "entry 4:2 (put x=1)".
EntryName named(const Said& said, std::size_t place) { return said.clause(place).entry(1); }

// Reads "n3" or "the leader n3".
NodeId who(const Said& said, std::size_t place) { return said.clause(place).node(1); }

bool has_applied(const Reading& r, NodeId id, EntryName entry) {
  if (r.node(id).applied < entry.index) return false;
  const auto began =
      r.record.since(id, r.now, [&](const NodeState& one) { return one.applied >= entry.index; });
  // A node that has replaced an applied entry has still applied the old one.
  return entry.term == 0 || r.record.holds(id, entry, *began) || r.holds(id, entry);
}

bool ever_commits(const Reading& r, EntryName entry) {
  const std::optional<Commit> commit = r.record.commit(entry, r.record.end());
  Reading later = r;
  later.now = r.record.end();
  if (commit && (commit->event <= r.now || !later.has_broken_rules())) return true;
  return !r.survives([&](const sim::Cluster&) { return r.record.is_lost(entry, r.now); });
}

bool leader_knows_majority(const Reading& r, NodeId leader) {
  return is_majority(r.node(leader).members,
                     [&](NodeId id) { return r.counts(leader, id, r.entry.index); });
}

bool knows_copies(const Reading& r, NodeId leader, std::uint64_t have, std::uint64_t need) {
  return r.node(leader).leads() && r.holds(leader, r.entry) &&
         r.node(leader).commit < r.entry.index &&
         falls_short(
             r.node(leader).members, [&](NodeId id) { return r.counts(leader, id, r.entry.index); },
             have, need);
}

bool leads(const Reading& r, NodeId id, std::uint64_t term) {
  return r.node(id).leads() && r.node(id).term == term;
}

bool is_deaf(const Reading& r, NodeId id) {
  return r.record.nodes(r.now).size() > 1 &&
         !r.any_node([&](NodeId other) { return other != id && r.is_open(other, id); });
}

bool no_leader_has_it(const Said& /*said*/, Reading& r) {
  return r.leader() == raft::kNoNode || !r.holds(r.leader(), r.entry);
}

void add_entry_conditions(WhyBook& book) {
  condition(book, "No other entry is committed at its index (§5.4.3).", [](const Reading& r) {
    return !r.is_committed({r.entry.index, 0});
  });
  condition(book, "A leader runs.", [](const Reading& r) { return r.runs(r.leader()); });
  condition(book, "The leader has the entry.",
            [](const Reading& r) { return r.holds(r.leader(), r.entry); });
  condition(book, "The entry is from the leader's own term (§5.4.2).",
            [](const Reading& r) { return r.node(r.leader()).term == r.entry.term; });
  condition(book, "The leader knows that a majority has it (§5.3).",
            [](const Reading& r) { return leader_knows_majority(r, r.leader()); });
  condition(book, "The previous leader's lease has expired (thesis §6.4.1).",
            [](const Reading& r) { return !r.view.node(r.leader())->options.check_quorum; });
  condition(book, "The entry is committed (§5.3).",
            [](const Reading& r) { return r.is_committed(r.entry); });
  condition(book, "The node runs.", [](const Reading& r) { return r.runs(r.question.node); });
  condition(book, "The node has the entry.",
            [](const Reading& r) { return r.holds(r.question.node, r.entry); });
  condition(book, "The node knows that it is committed.",
            [](const Reading& r) { return r.node(r.question.node).commit >= r.entry.index; });
  condition(book, "The node has stored these entries.", [](const Reading& r) {
    return r.node(r.question.node).durable == r.node(r.question.node).last;
  });
  condition(book, "The node has all entries of the newest log.", [](const Reading& r) {
    return !r.any_node([&](NodeId id) {
      return r.node(id).last > 0 && !r.holds(r.question.node, r.node(id).last_entry());
    });
  });
}

void add_commits(WhyBook& book) {
  book.claim("entry {1} is committed", [](const Said& s, Reading& r) {
    // A bare index misleads if two entries are committed there.
    const bool clear =
        s.entry(1).term != 0 || r.record.commits(s.entry(1).index, r.now).size() == 1;
    return clear && r.is_committed(r.meant(s.entry(1)));
  });
  const auto another_is_committed = [](const Said& s, Reading& r) {
    const EntryName other = named(s, 1);
    return other.index == r.entry.index && other != r.entry && r.is_committed(other);
  };
  book.claim("{1} is committed at the same index", another_is_committed);
  book.claim("{1} is committed in its place", [=](const Said& s, Reading& r) {
    return another_is_committed(s, r) && !r.is_committed(r.entry);
  });
  book.claim("a committed entry is never replaced, so entry {1} can never commit",
             [](const Said& s, Reading& r) { return !ever_commits(r, s.entry(1)); });
  book.claim("entry {1} is in no log that can still win an election, so it can never commit",
             [](const Said& s, Reading& r) { return !ever_commits(r, s.entry(1)); });
  book.claim("no log has entry {1} any more, so it can never commit",
             [](const Said& s, Reading& r) {
               return !ever_commits(r, s.entry(1)) &&
                      !r.any_node([&](NodeId id) { return r.holds(id, s.entry(1)); });
             });
  book.claim(
      "a committed entry stays only if all nodes keep Raft's rules and no disk loses data, which "
      "is not certain here",
      [](const Said&, Reading& r) { return r.has_broken_rules(); });
  book.claim("{1} knows of no copy and needs {2}",
             [](const Said& s, Reading& r) { return knows_copies(r, s.node(1), 0, s.number(2)); });
  book.claim("{1} knows of 1 copy and needs {2}",
             [](const Said& s, Reading& r) { return knows_copies(r, s.node(1), 1, s.number(2)); });
  book.claim("{1} knows of {2} copies and needs {3}", [](const Said& s, Reading& r) {
    return knows_copies(r, s.node(1), s.number(2), s.number(3));
  });
  const auto holds_back = [](const Said& s, Reading& r) {
    return leader_knows_majority(r, s.node(1)) && r.node(s.node(1)).commit < r.entry.index;
  };
  book.claim("{1} knows that a majority has it, but has not committed it", holds_back);
  book.claim(
      "{1} knows that a majority has it, but waits until the previous leader's lease has expired",
      [=](const Said& s, Reading& r) {
        return holds_back(s, r) && r.view.node(s.node(1))->options.check_quorum;
      });
  book.claim("{1} has not committed it, and does not report which copies it knows of",
             [](const Said& s, Reading& r) {
               return (r.source->is_trace || r.view.node(s.node(1))->progress.empty()) &&
                      r.node(s.node(1)).commit < r.entry.index;
             });
  book.claim("{1} leads term {2}, and its log ends at index {3}", [](const Said& s, Reading& r) {
    return leads(r, s.node(1), s.number(2)) && r.node(s.node(1)).last == s.number(3) &&
           s.number(3) < r.entry.index;
  });
  book.claim("{1} leads term {2}, and has {3} in its place", [](const Said& s, Reading& r) {
    return leads(r, s.node(1), s.number(2)) && r.holds(s.node(1), named(s, 3)) &&
           named(s, 3) != r.entry;
  });
  book.claim("{1} has the entry, and believes that it still leads term {2}",
             [](const Said& s, Reading& r) {
               return leads(r, s.node(1), s.number(2)) && r.holds(s.node(1), r.entry) &&
                      r.leader() != s.node(1);
             });
  book.claim("{1} can still be elected, and would replace the entry with its own {2} (figure 8)",
             [](const Said& s, Reading& r) {
               const NodeState& rival = r.node(s.node(1));
               return r.holds(s.node(1), s.entry(2)) && !r.is_committed({s.entry(2).index, 0}) &&
                      is_majority(rival.members, [&](NodeId id) {
                        return !is_newer(r.node(id).last_entry(), rival.last_entry());
                      });
             });
  book.claim("only a leader commits, and there is none: {1}",
             [](const Said&, Reading& r) { return r.leader() == raft::kNoNode; });
  book.claim("entry {1} is from term {2}, so {3} commits it only with an entry of its own term {4}",
             [](const Said& s, Reading& r) {
               return leads(r, s.node(3), s.number(4)) && s.number(2) < s.number(4) &&
                      r.holds(s.node(3), {s.number(1), s.number(2)});
             });
  book.claim("that is entry {1}: {2}", [](const Said& s, Reading& r) {
    // An old leader may be the one that a client has asked.
    const NodeId leader = s.clause(2).node(1);
    r.entry = {s.number(1), r.node(leader).term};
    return r.holds(leader, r.entry) && !r.holds(leader, {r.entry.index - 1, r.entry.term});
  });
  book.claim("{1} has no entry of its own term yet", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).last_entry().term < r.node(s.node(1)).term;
  });
}

bool knew_of_commit(const Reading& r, NodeId id, std::uint64_t index) {
  return r.record.node(id, r.record.nodes(0).size() >= id.value ? 0 : r.now).commit >= index ||
         r.last([&](const Fact& fact) { return fact.node == id && fact.commit.value >= index; }) !=
             nullptr;
}

// Makes entry {1} the topic, and tests that it is committed, although node {2} does not know that.
bool is_news(const Said& s, Reading& r) {
  r.entry = r.meant(s.entry(1));
  r.it = s.node(2);
  return r.is_committed(r.entry) &&
         (r.node(r.it).commit < r.entry.index || !r.holds(r.it, r.entry));
}

void add_applying(WhyBook& book) {
  book.claim("{1} has applied entry {2}", [](const Said& s, Reading& r) {
    return has_applied(r, s.node(1), r.meant(s.entry(2)));
  });
  book.claim("{1} has applied {2} in its place", [](const Said& s, Reading& r) {
    return named(s, 2) != r.entry && has_applied(r, s.node(1), named(s, 2));
  });
  book.claim("entry {1} is not committed: {2}", [](const Said& s, Reading& r) {
    const bool is_so = !r.is_committed(s.entry(1));
    r.entry = r.meant(s.entry(1));
    return is_so;
  });
  book.claim("entry {1} is committed, but {2} lacks it: {3}",
             [](const Said& s, Reading& r) { return is_news(s, r) && !r.holds(r.it, r.entry); });
  book.claim("entry {1} is committed, but {2} has not heard of that",
             [](const Said& s, Reading& r) {
               return is_news(s, r) && !knew_of_commit(r, r.it, r.entry.index);
             });
  book.claim("entry {1} is committed, but {2} forgot that in a crash", [](const Said& s,
                                                                          Reading& r) {
    return is_news(s, r) && knew_of_commit(r, r.it, r.entry.index) && r.last([&](const Fact& fact) {
      return fact.node == r.it && fact.kind == FactKind::kCrash;
    }) != nullptr;
  });
  book.claim("{1} knows that entry {2} is committed, and has applied entries up to {3}",
             [](const Said& s, Reading& r) {
               return r.node(s.node(1)).commit >= s.number(2) &&
                      r.node(s.node(1)).applied == s.number(3);
             });
  book.claim("no leader has the entry and could tell it", no_leader_has_it);
  book.claim("no leader has the entry and could send it", no_leader_has_it);
  // No leader could help a node that hears nothing, or that is no member.
  book.claim("there is no leader", [](const Said&, Reading& r) {
    const raft::ConfState& members = r.newest_members();
    return r.leader() == raft::kNoNode && (r.source->is_trace || !is_deaf(r, r.it)) &&
           (votes_in(members, r.it) || lists(members.learners, r.it));
  });
  book.claim("the leader {1} learns it only by committing an entry of its own term",
             [](const Said& s, Reading& r) {
               return r.leader() == s.node(1) && r.node(s.node(1)).commit < r.entry.index;
             });
  book.claim("the leader {1} has not committed it", [](const Said& s, Reading& r) {
    return r.leader() == s.node(1) && r.node(s.node(1)).commit < r.entry.index;
  });
  book.claim("{1}'s next heartbeat carries the commit index", [](const Said& s, Reading& r) {
    return r.runs(s.node(1)) && r.is_open(s.node(1), r.it) &&
           r.counts(s.node(1), r.it, r.entry.index) && r.node(s.node(1)).commit >= r.entry.index &&
           r.node(s.node(1)).term >= r.node(r.it).term;
  });
}

bool has_all_of(const Reading& r, NodeId id, NodeId other) {
  // Two leaders of one term give different commands the same name.
  for (std::uint64_t index = std::max(r.node(id).first, r.node(other).first);
       index <= r.node(other).last; ++index) {
    const raft::EntryPtr own = r.node(id).entry(index), theirs = r.node(other).entry(index);
    if (own && theirs && *own != *theirs) return false;
  }
  return r.node(other).last == 0 || r.holds(id, r.node(other).last_entry());
}

// Lets the node run on with a sound disk and without messages. Returns when it applies the entry.
std::optional<sim::Instant> applied_when_alone(const Said& s, const Reading& r) {
  Trial copy(r.record.cluster(r.now));
  copy.give(sim::Partition{{{s.node(1)}}});
  copy.give(sim::DiskFault{s.node(1)});
  // This trap replaces any other, and never springs.
  copy.give(sim::Crash{s.node(1), sim::Lose::kUnsynced, sim::CrashPoint::kSnapshotChunk, 1000});
  const auto applying = copy.play_until(
      [&](const Fact& fact) {
        return fact.kind == FactKind::kApply && fact.node == s.node(1) &&
               fact.core.index.value <= s.number(2) && s.number(2) <= fact.core.other_index.value;
      },
      s.tick(3) + sim::ticks(1) - r.view.position.at);
  return applying ? std::optional(applying->at) : std::nullopt;
}

void add_slow_applying(WhyBook& book) {
  book.claim("applying takes time on {1} (apply-latency), and entry {2} is due at tick {3}",
             [](const Said& s, Reading& r) { return applied_when_alone(s, r) == s.tick(3); });
  book.claim("applying takes time on {1} (apply-latency), and entry {2} is due by tick {3}",
             [](const Said& s, Reading& r) {
               const auto applied = applied_when_alone(s, r);
               return applied && *applied <= s.tick(3);
             });
  book.claim("{1} starts no election until it has applied the change of members in entry {2}",
             [](const Said& s, Reading& r) {
               const NodeState& node = r.node(s.node(1));
               const raft::EntryPtr change = node.entry(s.number(2));
               Trial copy(r.record.cluster(r.now));
               copy.give(sim::Campaign{s.node(1)});
               return change != nullptr && change->type != raft::EntryType::kNormal &&
                      node.applied < s.number(2) && copy.node(s.node(1)).role == node.role &&
                      copy.node(s.node(1)).term.value == node.term;
             });
}

void add_lagging(WhyBook& book) {
  add_slow_applying(book);
  book.claim("{1} is the leader, so it is not behind",
             [](const Said& s, Reading& r) { return r.leader() == s.node(1); });
  book.claim(
      "{1} has committed up to {2}, but has applied only up to {3}", [](const Said& s, Reading& r) {
        return r.node(s.node(1)).commit == s.number(2) && r.node(s.node(1)).applied == s.number(3);
      });
  book.claim("{1} is not behind: it has entries up to {2}, and has applied up to {3}",
             [](const Said& s, Reading& r) {
               const NodeState& node = r.node(s.node(1));
               return node.last == s.number(2) && node.applied == s.number(3) &&
                      r.any_node([&](NodeId best) {
                        return r.is_best(best) && has_all_of(r, s.node(1), best) &&
                               node.durable >= r.node(best).last &&
                               node.applied >= std::min(r.node(best).commit, r.node(best).last);
                      });
             });
  book.claim("{1} has all entries of {2}, but has applied only up to {3}",
             [](const Said& s, Reading& r) {
               return s.node(1) != s.node(2) && has_all_of(r, s.node(1), s.node(2)) &&
                      r.node(s.node(1)).applied == s.number(3);
             });
  book.claim("{1} has entry {2} only in memory: {3}", [](const Said& s, Reading& r) {
    const NodeState& node = r.node(s.node(1));
    return node.durable < s.number(2) && node.first <= s.number(2) && s.number(2) <= node.last;
  });
  book.claim("{1} has its snapshot only in memory: {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).durable + 1 < r.node(s.node(1)).first;
  });
  book.claim("{1} lacks {2}: {3}", [](const Said& s, Reading& r) {
    const Said range = s.clause(2);
    const std::uint64_t first = range.number(1),
                        last = range.number(range.key() == "entry {1}" ? 1 : 2);
    return r.any_node([&](NodeId best) {
      r.entry = {first, r.record.term_at(best, first, r.now)};
      return r.is_best(best) && r.node(best).last == last && !r.holds(s.node(1), r.entry) &&
             !has_all_of(r, s.node(1), best);
    });
  });
  book.claim("{1}'s log starts at index {2}, so only a snapshot can fill the gap",
             [](const Said& s, Reading& r) {
               return r.node(s.node(1)).first == s.number(2) &&
                      !r.holds(r.question.node, {s.number(2) - 1, r.node(s.node(1)).snapshot_term});
             });
  book.claim("{1} has applied {2}, which {3} lacks", [](const Said& s, Reading& r) {
    r.entry = named(s, 2);
    return has_applied(r, s.node(1), r.entry) && !r.holds(who(s, 3), r.entry);
  });
  book.claim("{1} has applied another entry than {2} has: {3}, not {4}",
             [](const Said& s, Reading& r) {
               r.entry = named(s, 3);
               return r.entry != named(s, 4) && has_applied(r, s.node(1), r.entry) &&
                      r.holds(who(s, 2), named(s, 4));
             });
  book.claim("{1} has another command in entry {2} than {3} has", [](const Said& s, Reading& r) {
    r.entry = s.entry(2);
    return r.holds(s.node(1), r.entry) && r.holds(who(s, 3), r.entry) &&
           !has_all_of(r, s.node(1), who(s, 3));
  });
  book.claim("no log is newer than that of {1}",
             [](const Said& s, Reading& r) { return r.is_best(s.node(1)); });
  book.claim("no link to {1} delivers messages",
             [](const Said& s, Reading& r) { return is_deaf(r, s.node(1)); });
  book.claim("the leader {1}", [](const Said& s, Reading& r) { return r.leader() == s.node(1); });
}

}  // namespace

void add_entry_claims(WhyBook& book) {
  add_entry_conditions(book);
  add_commits(book);
  add_applying(book);
  add_lagging(book);
  book.states_nothing({"entry {1}", "entries {1}–{2}"});
  book.quotation("entry {1} ({2})", [](const Said& s, Reading& r) {
    return describes(s.text(2), r.record.entry(s.entry(1)));
  });
}

}  // namespace claims
