// Claims of the clauses that an answer derives from the messages and states of an own core or a
// trace, and of the difference that it begins with.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

bool is_append_reply(const Reading& r, const Fact& fact, NodeId from, NodeId leader) {
  return goes(fact, FactKind::kSend, from, leader) && fact.message_type == "append-reply" &&
         fact.content->term.value == r.node(leader).term;
}

// Tests that the node has refused so many appends since that tick, and has accepted none.
bool has_refused(Reading& r, NodeId id, NodeId leader, std::uint64_t count, sim::Instant first) {
  r.it = id;
  r.act = r.last([&](const Fact& fact) { return is_append_reply(r, fact, id, leader); });
  std::uint64_t before = 0, at_first = 0;
  for (const Fact& fact : r.record.facts()) {
    if (fact.event > r.now || fact.at < first || !is_append_reply(r, fact, id, leader)) continue;
    if (!fact.content->reject && fact.at > first) return false;
    ++(fact.at == first ? at_first : before);
  }
  return r.node(leader).leads() && r.act != nullptr && r.act->content->reject && before < count &&
         count <= before + at_first;
}

// The clause in {1} names the follower. Tests that an append with this previous entry reached it.
bool was_asked_for(const Said& s, const Reading& r) {
  return r.last([&](const Fact& fact) {
    return fact.kind == FactKind::kReceive && fact.node == s.clause(1).node(1) &&
           fact.message_type == "append" &&
           EntryName{fact.content->index.value, fact.content->log_term.value} == s.entry(2);
  }) != nullptr;
}

void add_refusals(WhyBook& book) {
  book.claim("{1} refused an append of {2} at tick {3}", [](const Said& s, Reading& r) {
    return has_refused(r, s.node(1), s.node(2), 1, s.tick(3));
  });
  book.claim("{1} has refused {2} appends of {3} since tick {4}", [](const Said& s, Reading& r) {
    return has_refused(r, s.node(1), s.node(3), s.number(2), s.tick(4));
  });
  book.claim("{1}, although it has the previous entry, {2}", [](const Said& s, Reading& r) {
    return was_asked_for(s, r) && r.holds(s.clause(1).node(1), s.entry(2));
  });
  book.claim("{1}, and it lacks the previous entry, {2}", [](const Said& s, Reading& r) {
    return was_asked_for(s, r) && !r.holds(s.clause(1).node(1), s.entry(2));
  });
  book.claim("{1}'s next index for {2} is {3}", [](const Said& s, Reading& r) {
    const auto& peers = r.view.node(s.node(1))->progress;
    return std::any_of(peers.begin(), peers.end(), [&](const sim::ProgressView& peer) {
      return peer.node == s.node(2) && peer.progress.next.value == s.number(3);
    });
  });
}

// Returns the last fact about an append from the leader that carries this index to the node.
const Fact* last_carrying(const Reading& r, NodeId to, std::uint64_t index, FactKind kind) {
  return r.last([&](const Fact& fact) {
    return goes(fact, kind, r.leader(), to) && fact.message_type == "append" &&
           fact.content->term.value == r.node(r.leader()).term &&
           fact.content->index.value < index &&
           index <= fact.content->index.value + fact.content->entries.size();
  });
}

void add_deliveries(WhyBook& book) {
  book.claim("{1} has not sent entry {2} to {3} again since m{4} was lost at tick {5}",
             [](const Said& s, Reading& r) {
               const Fact* drop = last_carrying(r, s.node(3), s.number(2), FactKind::kDrop);
               return drop != nullptr && drop->message == s.number(4) && drop->at == s.tick(5) &&
                      last_carrying(r, s.node(3), s.number(2), FactKind::kSend)->id < drop->id;
             });
  book.claim("{1} received entry {2} in {3} at tick {4}, but does not have it",
             [](const Said& s, Reading& r) {
               const Fact* arrival = last_carrying(r, s.node(1), s.number(2), FactKind::kReceive);
               return arrival != nullptr && arrival->at == s.tick(4) &&
                      !r.holds(s.node(1), r.meant(s.entry(2)));
             });
  book.claim("{1} sent entry {2} to {3} at tick {4}, and the trace does not report its arrival",
             [](const Said& s, Reading& r) {
               const Fact* sent = last_carrying(r, s.node(3), s.number(2), FactKind::kSend);
               const Fact* arrival = last_carrying(r, s.node(3), s.number(2), FactKind::kReceive);
               return sent != nullptr && sent->at == s.tick(4) &&
                      (arrival == nullptr || arrival->id < sent->id);
             });
  book.claim("{1} has received {2}'s acknowledgement of entry {3}, but does not count that copy",
             [](const Said& s, Reading& r) {
               return r.has_acknowledgement(s.node(1), s.node(2), s.number(3)) &&
                      !r.counts(s.node(1), s.node(2), s.number(3));
             });
  book.claim("{1} removed entry {2} from its log at tick {3}", [](const Said& s, Reading& r) {
    return r.at(s.tick(3), [&](const Fact& fact) {
      return fact.node == s.node(1) && fact.kind == FactKind::kTruncate &&
             r.record.holds(fact.node, s.entry(2), fact.event - 1) &&
             !r.record.holds(fact.node, s.entry(2), fact.event);
    }) != nullptr;
  });
  book.claim("{1}; that link has healed since", [](const Said& s, Reading& r) {
    const Said loss = s.clause(1).clause(1);
    return std::none_of(r.view.links.begin(), r.view.links.end(), [&](const sim::LinkView& link) {
      return link.from == loss.endpoint(2) && link.to == loss.endpoint(3) && link.cut;
    });
  });
  book.claim(
      "the last {1} messages from {2} to {3} were lost, the latest at tick {4}",
      [](const Said& s, Reading& r) {
        const auto last_of = [&](FactKind kind) {
          return r.last([&](const Fact& fact) { return goes(fact, kind, s.node(2), s.node(3)); });
        };
        const Fact *drop = last_of(FactKind::kDrop), *arrival = last_of(FactKind::kReceive);
        const auto is_later_loss = [&](const Fact& fact) {
          return goes(fact, FactKind::kDrop, s.node(2), s.node(3)) && fact.event <= r.now &&
                 (arrival == nullptr || fact.id > arrival->id);
        };
        const auto losses =
            std::count_if(r.record.facts().begin(), r.record.facts().end(), is_later_loss);
        return drop != nullptr && drop->at == s.tick(4) &&
               s.number(1) <= static_cast<std::uint64_t>(losses);
      });
}

// Returns the last arrival of a commit index of at least `index` since the node started.
const Fact* news_of_commit(const Reading& r, NodeId id, std::uint64_t index) {
  const Fact* last = r.last([&](const Fact& fact) {
    return (fact.node == id && fact.kind == FactKind::kRestart) ||
           (goes(fact, FactKind::kReceive, r.leader(), id) && fact.content != nullptr &&
            fact.content->term.value == r.node(r.leader()).term &&
            fact.content->commit.value >= index);
  });
  return last != nullptr && last->kind == FactKind::kReceive ? last : nullptr;
}

void add_commit_news(WhyBook& book) {
  book.claim("entry {1} is committed, but {2}'s commit index is {3}",
             [](const Said& s, Reading& r) {
               r.entry = r.meant(s.entry(1));
               r.it = s.node(2);
               return r.is_committed(r.entry) && r.node(r.it).commit == s.number(3) &&
                      s.number(3) < r.entry.index;
             });
  book.claim("{1} brought it the commit index {2} at tick {3}", [](const Said& s, Reading& r) {
    const Fact* news = news_of_commit(r, r.it, r.entry.index);
    return news != nullptr && news->content->commit.value == s.number(2) && news->at == s.tick(3);
  });
  book.claim(
      "{1}'s messages have not brought {2} that commit index", [](const Said& s, Reading& r) {
        return r.leader() == s.node(1) && news_of_commit(r, s.node(2), r.entry.index) == nullptr;
      });
}

void add_derived_elections(WhyBook& book) {
  book.claim("{1} leads term {2}, and {3} has started no later election",
             [](const Said& s, Reading& r) {
               return r.node(s.node(1)).leads() && r.node(s.node(1)).term == s.number(2) &&
                      r.node(s.node(3)).term == s.number(2);
             });
  book.claim("{1} has its own vote", [](const Said& s, Reading& r) {
    return r.is_candidate(s.node(1)) &&
           (r.node(s.node(1)).vote == s.node(1) || r.ballot_of(s.node(1)).pre_vote);
  });
  book.claim("{1} has not voted for itself",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).vote != s.node(1); });
  book.claim("{1} has received the vote of {2}", [](const Said& s, Reading& r) {
    const Ballot ballot = r.ballot_of(s.node(1));
    return in_election(r, ballot, [&](const Fact& fact) {
             return fact.kind == FactKind::kReceive && ballot.is_reply(fact, s.node(2)) &&
                    !fact.content->reject;
           }) != nullptr;
  });
  book.claim("{1} is halted", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).state == sim::NodeState::kHalted;
  });
  book.states_nothing({"{1}, as Raft demands: {2}", "a message from {1}"});
}

bool is_difference(const Reading& r, bool suspicion,
                   const std::function<bool(const check::Difference&)>& is) {
  const Event now = r.source->is_trace ? r.source->lines.size() : r.now;
  return std::any_of(r.source->differences.begin(), r.source->differences.end(),
                     [&](const check::Difference& one) {
                       return one.evidence.events <= now && one.suspicion == suspicion && is(one);
                     });
}

// The words of a difference are quoted. why_test.cc compares them with the list.
void add_differences(WhyBook& book) {
  const auto at_node = [](bool suspicion) {
    return [suspicion](const Said& s, Reading& r) {
      return is_difference(r, suspicion,
                           [&](const check::Difference& one) { return one.node == s.node(1); });
    };
  };
  book.claim("{1} differs from Raft's rules here", at_node(false));
  book.claim("{1} may differ from Raft's rules here", at_node(true));
  book.quotation("this may be a mistake: {1}", [](const Said& s, Reading& r) {
    return is_difference(r, true, [&](const check::Difference& one) {
      return s.text(1).ends_with(one.text.english());
    });
  });
  book.quotation("by a later line of the trace, {1}", [](const Said& s, Reading& r) {
    const auto& all = r.source->differences;
    return std::any_of(all.begin(), all.end(), [&](const check::Difference& one) {
      return one.text == s.phrase(1) && one.evidence.events > r.source->lines.size();
    });
  });
}

}  // namespace

void add_derived_claims(WhyBook& book) {
  add_refusals(book);
  add_deliveries(book);
  add_commit_news(book);
  add_derived_elections(book);
  add_differences(book);
}

}  // namespace claims
