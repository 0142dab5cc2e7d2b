// Claims of the sentences about where a node's term, vote, commit index or value comes from.
#include <algorithm>

#include "kv/command.h"
#include "tests/claims/why/reading.h"

namespace claims {
namespace {

using why::Asks;

std::uint64_t row_index(const Reading& r) {
  const kv::Rows& rows = *r.view.node(r.it)->rows;
  const auto row = rows.find(r.question.key);
  return row == rows.end() ? 0 : row->second.index.value;
}

// True if the node has in this state what the question asks about.
bool has_it(const Reading& r, const NodeState& state) {
  const NodeState& now = r.node(r.it);
  if (r.question.asks == Asks::kTerm) return state.term == now.term;
  if (r.question.asks == Asks::kVote) return state.term == now.term && state.vote == now.vote;
  if (r.question.asks == Asks::kCommit) return state.commit == now.commit;
  return state.applied >= row_index(r);
}

// Returns the last fact at the node, at the tick that the sentence names, that fits.
const Fact* then(const Reading& r, const std::function<bool(const Fact&)>& fits) {
  return r.at(r.record.time_of(r.then),
              [&](const Fact& fact) { return fact.node == r.it && fits(fact); });
}

// Returns the arrival of the message that the clause names.
const Fact* arrival(const Reading& r, const std::string& name) {
  return then(r, [&](const Fact& fact) {
    return fact.kind == FactKind::kReceive && name.ends_with(" m" + std::to_string(fact.message));
  });
}

const Fact* own_election(const Reading& r) {
  return then(r, [&](const Fact& fact) {
    // An own core that is the only voter wins within one call, and is never seen as a candidate.
    const bool alone = r.source->own_core && fact.kind == FactKind::kTerm && fact.vote == r.it &&
                       r.record.node(r.it, fact.event).members.voters.size() == 1;
    const bool stands = fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate;
    return (stands || alone) && fact.term.value == r.node(r.it).term;
  });
}

bool has_voted_in_term(const Reading& r, NodeId id) {
  const std::uint64_t term = r.node(id).term;
  const bool booted = r.record.nodes(0).size() >= id.value;
  if (booted && r.record.node(id, 0).term == term && r.record.node(id, 0).vote != raft::kNoNode)
    return true;
  return r.last([&](const Fact& fact) {
    return fact.node == id && fact.term.value == term && fact.vote != raft::kNoNode;
  }) != nullptr;
}

bool had_a_term(const Reading& r, NodeId id) {
  const bool booted = r.record.nodes(0).size() >= id.value;
  return (booted && r.record.node(id, 0).term > 0) || r.last([id](const Fact& fact) {
    return fact.node == id && fact.term.value > 0;
  }) != nullptr;
}

void add_states(WhyBook& book) {
  book.claim("{1} is in term {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).term == s.number(2); });
  book.claim("{1} is still in term 0",
             [](const Said& s, Reading& r) { return !had_a_term(r, s.node(1)); });
  book.claim("{1} is back in term 0: it lost its term in a crash", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).term == 0 && had_a_term(r, s.node(1));
  });
  book.claim("{1} has voted for itself in term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).vote == s.node(1) && r.node(s.node(1)).term == s.number(2);
  });
  book.claim("{1} has voted for {2} in term {3}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).vote == s.node(2) && r.node(s.node(1)).term == s.number(3);
  });
  book.claim("{1} has not voted in term {2}", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).term == s.number(2) && !has_voted_in_term(r, s.node(1));
  });
  book.claim("{1} voted for {2} in term {3}, but has lost that vote",
             [](const Said& s, Reading& r) {
               return r.node(s.node(1)).vote == raft::kNoNode && has_voted_in_term(r, s.node(1));
             });
  book.claim("{1}'s commit index is {2}",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).commit == s.number(2); });
  book.claim("{1} knows of no committed entry",
             [](const Said& s, Reading& r) { return r.node(s.node(1)).commit == 0; });
  book.claim("{1} has {2} = {3} from entry {4}", [](const Said& s, Reading& r) {
    const kv::Rows& rows = *r.view.node(s.node(1))->rows;
    return row_index(r) == s.number(4) && shows(s.text(3), rows.find(s.text(2))->second.value);
  });
  book.claim("{1} has no value for {2}", [](const Said&, Reading& r) { return row_index(r) == 0; });
  book.claim("its keys are {1}", [](const Said& s, Reading& r) {
    std::string keys;
    for (const auto& [key, row] : *r.view.node(r.it)->rows) keys += key + " ";
    return s.text(1).ends_with("…") || keys == s.text(1) + " ";
  });
  book.claim("{1} is down, so this is what its disk holds", [](const Said& s, Reading& r) {
    return r.node(s.node(1)).state == sim::NodeState::kDown;
  });
  book.claim("{1} is down, and its disk cannot be read", [](const Said& s, Reading& r) {
    return !r.runs(s.node(1)) && !r.view.node(s.node(1))->reason.empty();
  });
}

void add_times(WhyBook& book) {
  book.claim("{1}: it read that from its disk when the run began",
             [](const Said&, Reading& r) { return has_it(r, r.record.node(r.it, 0)); });
  book.claim("{1}, since before tick {2}", [](const Said& s, Reading& r) {
    const Fact* oldest = r.at(s.tick(2), [](const Fact&) { return true; });
    return oldest != nullptr && has_it(r, r.record.node(r.it, oldest->event));
  });
  book.claim("{1}: at tick {2} {3}", [](const Said& s, Reading& r) {
    const Fact* fact = r.at(s.tick(2), [&](const Fact& one) { return one.node == r.it; });
    if (fact == nullptr) return false;
    r.then = fact->event;
    return true;
  });
  book.states_nothing({"go back to that tick and ask again to see the cause"});
}

bool applies(const Reading& r, std::uint64_t index) {
  return then(r, [index](const Fact& fact) {
           return fact.kind == FactKind::kApply && fact.core.index.value <= index &&
                  index <= fact.core.other_index.value;
         }) != nullptr;
}

const Fact* commits_as(const Reading& r, raft::Role role) {
  return then(r, [&](const Fact& fact) {
    return fact.kind == FactKind::kCommit && fact.role == role &&
           fact.commit.value == r.node(r.it).commit;
  });
}

void add_causes(WhyBook& book) {
  const auto election =
      [&book](std::string_view key,
              const std::function<bool(const Said&, const Reading&, const Fact&)>& is) {
        book.claim(key, [is](const Said& s, Reading& r) {
          r.act = own_election(r);
          return r.act != nullptr && is(s, r, *r.act);
        });
      };
  election("its election timer fired, and it started an election",
           [](const Said&, const Reading& r, const Fact& start) {
             return command_of(r, start).empty() && !order_of(r, start);
           });
  election("it was told to start an election",
           [](const Said&, const Reading& r, const Fact& start) {
             return command_of(r, start).starts_with("campaign");
           });
  election("{1} handed over to it, and it started an election",
           [](const Said& s, const Reading& r, const Fact& start) {
             return order_of(r, start) == s.node(1);
           });
  election("it won a pre-vote, and started an election",
           [](const Said&, const Reading& r, const Fact& start) {
             return r.record.last(0, start.event, [&](const Fact& fact) {
               return fact.node == r.it && fact.role == raft::Role::kPreCandidate &&
                      fact.term.value + 1 == start.term.value;
             }) != nullptr;
           });
  book.claim("it moved to that term",
             [](const Said&, Reading& r) { return has_it(r, r.record.node(r.it, r.then)); });
  book.claim("it saw that term in {1}", [](const Said& s, Reading& r) {
    const Fact* message = arrival(r, s.text(1));
    const std::uint64_t term = r.that_term = r.node(r.it).term;
    return message != nullptr && message->term.value < term &&
           (message->content == nullptr || message->content->term.value == term);
  });
  book.claim("it granted {1}", [](const Said& s, Reading& r) {
    const Fact* request = arrival(r, s.text(1));
    return request != nullptr && request->message_type == "vote" &&
           request->from.node == r.node(r.it).vote &&
           request->content->term.value == r.node(r.it).term;
  });
  book.claim("it learned that from {1}", [](const Said& s, Reading& r) {
    const Fact* message = arrival(r, s.text(1));
    const std::uint64_t commit = r.node(r.it).commit;
    return message != nullptr && message->commit.value < commit &&
           (message->content == nullptr || message->content->commit.value >= commit);
  });
  book.claim("it took that entry for committed, although {1} did not say so",
             [](const Said& s, Reading& r) {
               const Fact* message = arrival(r, s.text(1));
               return message != nullptr && message->content->commit.value < r.node(r.it).commit;
             });
  book.claim("it read that from its disk", [](const Said&, Reading& r) {
    const Fact* start = then(r, [](const Fact& fact) {
      return fact.kind == FactKind::kRestart || fact.kind == FactKind::kStart;
    });
    return start != nullptr && has_it(r, r.record.node(r.it, start->event));
  });
  book.claim("it installed a snapshot", [](const Said&, Reading& r) {
    const std::uint64_t index =
        r.question.asks == Asks::kCommit ? r.node(r.it).commit : row_index(r);
    return then(r, [index](const Fact& fact) {
             return fact.kind == FactKind::kSnapshot && fact.core.index.value >= index;
           }) != nullptr;
  });
  book.claim("it committed that entry as the leader",
             [](const Said&, Reading& r) { return commits_as(r, raft::Role::kLeader) != nullptr; });
  book.claim("it led, and knew that {1} have that entry", [](const Said& s, Reading& r) {
    const Fact* commit = commits_as(r, raft::Role::kLeader);
    const std::vector<NodeId> holders = s.nodes(1);
    const auto has_confirmed = [&](NodeId id) {
      return id == r.it || r.record.last(0, commit->event, [&](const Fact& fact) {
        return goes(fact, FactKind::kReceive, id, r.it) && fact.message_type == "append-reply" &&
               !fact.content->reject &&
               (fact.content->index >= commit->commit || r.has_broken_rules());
      }) != nullptr;
    };
    return commit != nullptr && std::all_of(holders.begin(), holders.end(), has_confirmed);
  });
  book.claim("it applied that entry",
             [](const Said&, Reading& r) { return applies(r, row_index(r)); });
  book.quotation("it applied that entry ({1})", [](const Said& s, Reading& r) {
    return applies(r, row_index(r)) && s.text(1).find(" " + r.question.key) != std::string::npos;
  });
  book.claim("it applied entry {1}, which deletes the key", [](const Said& s, Reading& r) {
    const raft::EntryPtr entry = r.record.node(r.it, r.then).entry(s.number(1));
    const Result<kv::Command> command = kv::decode(entry != nullptr ? entry->data : "");
    return applies(r, s.number(1)) && command && command->op == kv::Op::kDelete &&
           command->key == r.question.key;
  });
}

}  // namespace

void add_origin_claims(WhyBook& book) {
  add_states(book);
  add_times(book);
  add_causes(book);
}

}  // namespace claims
