// Claims of the lines that say where an entry stands at one node.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

// Makes node {1} the subject, and tests that it has entry {2}.
bool has(const Said& s, Reading& r) {
  r.it = s.node(1);
  return r.holds(r.it, r.meant(s.entry(2)));
}

bool has_stored(const Said& s, Reading& r) {
  return has(s, r) && r.node(r.it).durable >= s.entry(2).index;
}

// True if an acknowledgement of this index is on its way from the node.
bool is_confirming(const Reading& r, NodeId id, std::uint64_t index) {
  return std::any_of(r.view.messages.begin(), r.view.messages.end(),
                     [&](const sim::MessageView& one) {
                       return one.from.node == id && one.type == "append-reply" && !one.refusal &&
                              one.message->index.value >= index;
                     });
}

const raft::Progress& progress(const Reading& r, NodeId leader, NodeId id) {
  for (const sim::ProgressView& peer : r.view.node(leader)->progress) {
    if (peer.node == id) return peer.progress;
  }
  throw std::invalid_argument("the leader has no such peer");
}

void add_holding(WhyBook& book) {
  book.claim("{1} has entry {2} on its disk", [](const Said& s, Reading& r) {
    return has_stored(s, r) && r.node(r.it).first <= s.entry(2).index &&
           r.survives([&](const sim::Cluster& now) {
             const trial::Kept kept = trial::crash_keeps(now, r.it);
             return !kept.starts || kept.last >= s.entry(2).index;
           });
  });
  book.claim("{1} has entry {2} in the compacted part of its log", [](const Said& s, Reading& r) {
    return has(s, r) && r.node(r.it).first > s.entry(2).index;
  });
  book.claim("{1}; its disk has entry {2}", [](const Said& s, Reading& r) {
    const Said stopped =
        s.clause(1).key() == "{1}, since tick {2}" ? s.clause(1).clause(1) : s.clause(1);
    return r.holds(stopped.node(1), r.meant(s.entry(2))) &&
           r.node(stopped.node(1)).durable >= s.entry(2).index;
  });
  book.claim("{1}'s log ends at index {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).last == s.number(2) && s.number(2) < r.entry.index;
  });
  book.claim("{1} has entry {2} instead",
             [](const Said& s, Reading& r) { return has(s, r) && s.entry(2) != r.entry; });
  book.claim("{1} knows that {2} has entry {3}", [](const Said& s, Reading& r) {
    const EntryName entry{s.number(3), r.record.term_at(s.node(1), s.number(3), r.now)};
    return r.counts(s.node(1), s.node(2), entry.index) && r.holds(s.node(2), entry);
  });
  book.claim("{1} counts {2}'s copy of entry {3}, although {2} does not have it",
             [](const Said& s, Reading& r) {
               const EntryName entry{s.number(3), r.record.term_at(s.node(1), s.number(3), r.now)};
               return r.counts(s.node(1), s.node(2), entry.index) && !r.holds(s.node(2), entry);
             });
  book.claim("{1} counts {2}'s copy of entry {3}, but {2}'s disk cannot be read",
             [](const Said& s, Reading& r) {
               return r.counts(s.node(1), s.node(2), s.number(3)) && !r.runs(s.node(2)) &&
                      r.node(s.node(2)).members.voters.empty();
             });
  book.quotation("in {1}'s log that is {2}", [](const Said& s, Reading& r) {
    return describes(s.text(2), r.node(s.node(1)).entry(r.entry.index));
  });
  book.claim("{1} has stored entry {2}, and {3}", [](const Said& s, Reading& r) {
    return has_stored(s, r) && is_confirming(r, r.it, s.number(2));
  });
  book.claim("{1} has confirmed entry {2}, and {3}", [](const Said& s, Reading& r) {
    r.it = s.node(1);
    return is_confirming(r, r.it, s.number(2));
  });
  book.claim("{1} has entry {2}, but {3}", has);
  book.claim("it has not told {1} yet",
             [](const Said& s, Reading& r) { return !r.counts(s.node(1), r.it, r.entry.index); });
}

void add_lacking(WhyBook& book) {
  book.claim("{1} refused {2}'s append, because it lacks entry {3}", [](const Said& s, Reading& r) {
    const EntryName lacked = r.meant(s.entry(3));
    const Fact* append = r.last([&](const Fact& fact) {
      return goes(fact, FactKind::kReceive, s.node(2), s.node(1)) &&
             fact.message_type == "append" && fact.content->term.value == r.node(s.node(2)).term &&
             EntryName{fact.content->index.value, fact.content->log_term.value} == lacked;
    });
    return append != nullptr && !r.holds(s.node(1), lacked);
  });
  book.claim("{1} needs a snapshot, because {2} has compacted entries 1–{3}", [](const Said& s,
                                                                                 Reading& r) {
    const NodeState& leader = r.node(s.node(2));
    r.it = s.node(1);
    const EntryName last{s.number(3), r.record.term_at(s.node(2), s.number(3), r.now)};
    // A trace may leave out later compactions.
    return (r.source->is_trace ? leader.first > last.index : leader.first == last.index + 1) &&
           !r.holds(r.it, last);
  });
  book.claim("{1} has the entries that {2} has compacted, but {2} does not know that yet",
             [](const Said& s, Reading& r) {
               const NodeState& leader = r.node(s.node(2));
               return r.holds(s.node(1), {leader.first - 1, leader.snapshot_term}) &&
                      !r.counts(s.node(2), s.node(1), r.entry.index);
             });
  book.claim("{1}; it has confirmed {2} of {3} chunks", [](const Said& s, Reading& r) {
    const auto& transfers = r.view.node(s.clause(1).node(2))->transfers;
    return std::any_of(transfers.begin(), transfers.end(), [&](const kv::TransferStatus& one) {
      return one.to == s.clause(1).node(1) && one.acked == s.number(2) && one.count == s.number(3);
    });
  });
  book.claim("{1} is still finding out where {2}'s log matches its own",
             [](const Said& s, Reading& r) {
               return progress(r, s.node(1), s.node(2)).state == raft::ProgressState::kProbe;
             });
  book.claim("{1} waits until {2} has confirmed earlier entries", [](const Said& s, Reading& r) {
    return progress(r, s.node(1), s.node(2)).match.value + 1 < r.entry.index;
  });
  book.claim(
      "{1} lacks entry {2}, and no message in flight carries it", [](const Said& s, Reading& r) {
        const auto carries = [&](const sim::MessageView& one) {
          return one.to.node == s.node(1) && one.type == "append" &&
                 one.message->index.value < s.number(2) &&
                 one.message->index.value + one.message->entries.size() >= s.number(2) &&
                 one.term.value >= r.node(s.node(1)).term;
        };
        return !has(s, r) && std::none_of(r.view.messages.begin(), r.view.messages.end(), carries);
      });
  book.claim("{1} is in term {2}, and accepts nothing from a leader of term {3}",
             [](const Said& s, Reading& r) {
               return r.node(s.node(1)).term == s.number(2) && s.number(3) < s.number(2) &&
                      r.any_node([&](NodeId id) {
                        return r.node(id).leads() && r.node(id).term == s.number(3);
                      });
             });
}

bool was_member(const Reading& r, NodeId id) {
  return r.record.nodes(0).size() >= id.value || r.last([id](const Fact& fact) {
    return fact.kind == FactKind::kConfig &&
           (votes_in(fact.config, id) || lists(fact.config.learners, id));
  }) != nullptr;
}

bool is_outside(const Reading& r, NodeId id) {
  return !votes_in(r.newest_members(), id) && !lists(r.newest_members().learners, id);
}

// The clause in {1} names the node. Whoever counts must not have it among its voters.
bool does_not_count(const Said& clause, const Reading& r) {
  const NodeId id = clause.node(1);
  return r.any_node([&](NodeId counter) {
    return !r.node(counter).members.voters.empty() && !votes_in(r.node(counter).members, id);
  });
}

void add_members(WhyBook& book) {
  book.claim("{1} is a learner", [](const Said& s, Reading& r) {
    return lists(r.newest_members().learners, s.node(1));
  });
  book.claim("{1} is not a member",
             [](const Said& s, Reading& r) { return is_outside(r, s.node(1)); });
  book.claim("{1} was removed from the cluster", [](const Said& s, Reading& r) {
    return is_outside(r, s.node(1)) && was_member(r, s.node(1));
  });
  book.claim("{1} was removed from the cluster, and does not know it",
             [](const Said& s, Reading& r) {
               return is_outside(r, s.node(1)) && was_member(r, s.node(1)) &&
                      votes_in(r.node(s.node(1)).members, s.node(1));
             });
  book.claim("{1} was made a learner, and does not know it", [](const Said& s, Reading& r) {
    return lists(r.newest_members().learners, s.node(1)) &&
           votes_in(r.node(s.node(1)).members, s.node(1));
  });
  book.claim("{1} does not know yet that it is a voter", [](const Said& s, Reading& r) {
    return votes_in(r.newest_members(), s.node(1)) &&
           !votes_in(r.node(s.node(1)).members, s.node(1));
  });
  book.claim("{1} is a voter, but {2} does not know that yet", [](const Said& s, Reading& r) {
    return votes_in(r.newest_members(), s.node(1)) &&
           !votes_in(r.node(s.node(2)).members, s.node(1));
  });
  book.claim("{1}, so its copy does not count", [](const Said& s, Reading& r) {
    return does_not_count(s.clause(1), r) && r.holds(s.clause(1).node(1), r.entry);
  });
  book.claim("{1}; {2}, so its copy does not count",
             [](const Said& s, Reading& r) { return does_not_count(s.clause(2), r); });
  book.claim("{1}, so its vote does not count", [](const Said& s, Reading& r) {
    if (!r.ballot) return does_not_count(s.clause(1), r);
    return !votes_in(r.node(r.ballot->candidate).members, s.clause(1).node(1));
  });
  book.claim("{1}, so {2} sends it nothing", [](const Said& s, Reading& r) {
    const raft::ConfState& members = r.node(s.node(2)).members;
    return !votes_in(members, s.clause(1).node(1)) && !lists(members.learners, s.clause(1).node(1));
  });
  const auto is_no_voter = [](const Said& s, Reading& r) {
    return !votes_in(r.node(s.clause(1).node(1)).members, s.clause(1).node(1));
  };
  book.claim("{1}, so it gets no entries",
             [](const Said& s, Reading& r) { return is_outside(r, s.clause(1).node(1)); });
  book.claim("{1}, so it cannot lead", is_no_voter);
  book.claim("{1}, so it cannot lead until it is promoted", is_no_voter);
  book.claim("the members are changing, and this is the count among {1}",
             [](const Said& s, Reading& r) {
               return r.any_node([&](NodeId id) {
                 const raft::ConfState& members = r.node(id).members;
                 return !members.outgoing.empty() &&
                        (members.voters == s.nodes(1) || members.outgoing == s.nodes(1));
               });
             });
}

}  // namespace

void add_copy_claims(WhyBook& book) {
  add_holding(book);
  add_lacking(book);
  add_members(book);
}

}  // namespace claims
