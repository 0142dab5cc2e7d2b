#include "tests/claims/headlines/situation_claims.h"

#include <algorithm>
#include <functional>
#include <string>

#include "kv/command.h"
#include "raft/quorum.h"

namespace claims {
namespace {

using H = HeadlineScene;
using S = const Said&;
using State = sim::NodeState;

std::size_t count_nodes(const H& h, const std::function<bool(NodeId)>& fits) {
  const std::vector<NodeId> all = h.record.nodes(h.now);
  return static_cast<std::size_t>(std::count_if(all.begin(), all.end(), fits));
}

// A disk that cannot be read shows no members. Then those hold that a node had last.
std::vector<NodeId> cluster_voters(const H& h) {
  std::vector<NodeId> voters = h.view.members()->voters;
  for (Event event = h.now + 1; voters.empty() && event-- > 0;) {
    for (const NodeId id : h.record.nodes(event)) {
      if (voters.empty()) voters = h.record.node(id, event).members.voters;
    }
  }
  return voters;
}

std::size_t voters_in_state(const H& h, State state) {
  const std::vector<NodeId> voters = cluster_voters(h);
  return count_nodes(h, [&](NodeId id) { return lists(voters, id) && h.node(id).state == state; });
}

const sim::LinkView& link_in(const H& h, NodeId from, NodeId to) {
  for (const sim::LinkView& link : h.view.links) {
    if (link.from.node == from && link.to.node == to) return link;
  }
  throw std::out_of_range("there is no such link");
}

bool can_converse(const H& h, NodeId one, NodeId other) {
  return h.node(one).runs() && h.node(other).runs() &&
         (one == other ||
          (trial::carries(link_in(h, one, other)) && trial::carries(link_in(h, other, one))));
}

bool some_leader_commits(const H& h, sim::Duration patience = sim::ticks(20)) {
  return 0 < count_nodes(h, [&](NodeId id) {
           return h.node(id).leads() && trial::commits(h.cluster, id, patience);
         });
}

// True if the first fact that fits comes after the time that the clause names. A countdown holds
// only as long as nothing happens that `ends_it` names.
bool comes_after(const H& h, S time, const std::function<bool(const Fact&)>& fits,
                 const std::function<bool(const Fact&)>& ends_it) {
  const std::uint64_t said = sim::ticks(time.number(1)).millis;
  const auto fact =
      Trial(h.cluster).play_until([&](const Fact& one) { return fits(one) || ends_it(one); },
                                  {std::min(said + 1, kLongestCountdown.millis)});
  if (!fact) return said >= kLongestCountdown.millis;
  return !fits(*fact) || (fact->at - h.view.position.at).millis + 1001 >= said;
}

std::function<bool(const Fact&)> stops_or_changes(NodeId node) {
  return [node](const Fact& fact) {
    return fact.node == node && (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt ||
                                 fact.kind == FactKind::kSnapshot || fact.kind == FactKind::kRole);
  };
}

bool is_asker(S s, std::size_t place, const H& h) {
  return s.endpoint(place).client == h.request->client;
}

// Returns the latest fact of this kind about a message of the client's latest attempt.
const Fact* of_attempt(const H& h, FactKind kind, bool answer) {
  const sim::Endpoint client{{}, h.request->client};
  const Fact* sent = h.record.last(h.request->call_event, h.now, [&](const Fact& fact) {
    return fact.kind == FactKind::kSend && fact.from == client;
  });
  return h.record.last(sent->event, h.now, [&](const Fact& fact) {
    return fact.id >= sent->id && fact.kind == kind && fact.from == (answer ? sent->to : client) &&
           fact.to == (answer ? client : sent->to);
  });
}

bool waits_at(const H& h, NodeId node) {
  return h.request->outcome == sim::Outcome::kPending &&
         of_attempt(h, FactKind::kSend, false)->to.node == node;
}

bool has_flight(const H& h, const std::function<bool(const sim::MessageView&)>& fits) {
  return std::any_of(h.view.messages.begin(), h.view.messages.end(), [&](const auto& one) {
    return (one.from.client == h.request->client || one.to.client == h.request->client) &&
           fits(one);
  });
}

// The request's first entry that the asked node holds and has not committed.
EntryName awaited_entry(const H& h) {
  // It reads the log, because two leaders in a term give two requests the same name.
  const NodeState& node = h.node(h.request->asked);
  for (std::uint64_t index = std::max(node.commit + 1, node.first); index <= node.last; ++index) {
    const auto command = kv::decode(node.entry(index)->data);
    if (command && command->client == h.request->client && command->sequence == h.request->sequence)
      return {index, node.entry(index)->term.value};
  }
  throw std::out_of_range("the request has no such entry");
}

void add_majority_claims(Book<H>& book) {
  book.claim("Nothing can commit: {1}", [](S, H& h) {
    const auto commits = [&](const Fact& fact) {
      return fact.kind == FactKind::kCommit && h.record.commits(fact.commit.value, h.now).empty();
    };
    return !some_leader_commits(h) && !Trial(h.cluster).play_until(commits, sim::ticks(60));
  });
  book.claim("New writes have to wait: {1}",
             [](S, H& h) { return !some_leader_commits(h, sim::ticks(2)); });
  book.claim("{1} of {2} are down", [](S s, H& h) {
    return voters_in_state(h, State::kDown) == s.number(1) &&
           cluster_voters(h).size() == s.number(2);
  });
  book.claim("too few voters run, {1} of {2}", [](S s, H& h) {
    return voters_in_state(h, State::kUp) == s.number(1) && 2 * s.number(1) <= s.number(2) &&
           cluster_voters(h).size() == s.number(2);
  });
  book.claim("a majority is {1}, so bring {2} back", [](S s, H& h) {
    return s.number(1) == cluster_voters(h).size() / 2 + 1 &&
           voters_in_state(h, State::kUp) + s.number(2) == s.number(1);
  });
  book.claim("no node reaches a majority", [](S, H& h) {
    return 0 == count_nodes(h, [&](NodeId one) {
             return votes_in(h.node(one).members, one) &&
                    is_majority(h.node(one).members,
                                [&](NodeId id) { return can_converse(h, one, id); });
           });
  });
  book.claim("{1} gets answers from {2} of {3} voters, counting itself", [](S s, H& h) {
    const std::vector<NodeId> voters = h.node(s.node(1)).members.voters;
    return voters.size() == s.number(3) && s.number(2) == count_nodes(h, [&](NodeId id) {
                                             return lists(voters, id) &&
                                                    can_converse(h, s.node(1), id);
                                           });
  });
  book.claim("the cluster keeps working if one more node fails", [](S, H& h) {
    return 0 == count_nodes(h, [&](NodeId id) {
             Trial copy(h.cluster);
             copy.give(sim::Crash{id});
             return id == h.view.leader ? !trial::elects(copy.cluster())
                                        : !trial::commits(copy.cluster(), h.view.leader);
           });
  });
  book.claim("{1} needs every voter that it still reaches", [](S s, H& h) {
    return 0 == count_nodes(h, [&](NodeId id) {
             Trial copy(h.cluster);
             return id != s.node(1) && votes_in(h.node(s.node(1)).members, id) &&
                    can_converse(h, s.node(1), id) && copy.give(sim::Crash{id}) &&
                    trial::commits(copy.cluster(), s.node(1), sim::ticks(10));
           });
  });
}

void add_leader_claims(Book<H>& book) {
  const auto leads = [](S s, H& h) { return h.node(s.node(1)).leads(); };
  const auto leads_term = [](S s, H& h) {
    return h.node(s.node(1)).leads() && h.node(s.node(1)).term == s.number(2);
  };
  const auto stands = [](S s, H& h) { return h.node(s.node(1)).role == sim::RoleName::kCandidate; };
  book.claim("{1} leads", leads);
  book.claim("{1} leads, and {2}", leads);
  book.claim("{1} leads term {2}", leads_term);
  book.claim("{1} is not the leader", std::not_fn(leads));
  book.claim("Nobody leads", [](S, H& h) { return h.record.leader(h.now) == raft::kNoNode; });
  book.claim("The leader is silent: {1}",
             [](S s, H& h) { return h.node(s.clause(1).node(1)).leads(); });
  book.claim("{1} still leads term {2}, but cannot commit", [=](S s, H& h) {
    return leads_term(s, h) && !trial::commits(h.cluster, s.node(1), sim::ticks(20));
  });
  book.claim("{1} still leads term {2}, without a majority", [=](S s, H& h) {
    return leads_term(s, h) && !is_majority(h.node(s.node(1)).members, [&](NodeId id) {
             return can_converse(h, s.node(1), id) && h.node(id).term <= s.number(2);
           });
  });
  book.claim("{1} and {2} both believe that they lead",
             [=](S s, H& h) { return leads(s, h) && h.node(s.node(2)).leads(); });
  book.claim("{1} has not heard that {2} leads term {3}", [](S s, H& h) {
    return h.node(s.node(1)).leader != s.node(2) && h.node(s.node(2)).leads() &&
           h.node(s.node(2)).term == s.number(3);
  });
  book.claim("{1} asks for votes", stands);
  book.claim("{1} is a candidate, too", stands);
  book.claim("{1} asks whether it could win an election",
             [](S s, H& h) { return h.node(s.node(1)).role == sim::RoleName::kPreCandidate; });
  book.claim("with a majority, {1} becomes the leader of term {2}",
             [=](S s, H& h) { return stands(s, h) && h.node(s.node(1)).term == s.number(2); });
  book.quotation("{1} knows of {2} and needs {3}", [=](S s, H& h) {
    const std::size_t votes = count_nodes(h, [&](NodeId id) {
      if (!votes_in(h.node(s.node(1)).members, id)) return false;
      return id == s.node(1) || nullptr != h.record.last(0, h.now, [&](const Fact& fact) {
        return fact.kind == FactKind::kReceive && fact.message_type == "vote-reply" &&
               fact.from.node == id && fact.node == s.node(1) && !fact.content->reject &&
               fact.content->term.value == h.node(fact.node).term;
      });
    });
    return stands(s, h) && votes == std::stoull(s.text(2)) &&
           s.number(3) == h.node(s.node(1)).members.voters.size() / 2 + 1;
  });
  book.claim("The vote is split", [](S, H& h) {
    return 0 < count_nodes(h, [&](NodeId one) {
             const auto in_its_term = [&](NodeId id) {
               return h.node(id).term == h.node(one).term;
             };
             return count_nodes(
                        h, [&](NodeId id) { return in_its_term(id) && h.node(id).vote == id; }) >
                        1 &&
                    count_nodes(
                        h, [&](NodeId id) { return in_its_term(id) && h.node(id).leads(); }) == 0;
           });
  });
  book.claim("no candidate has a majority in term {1}", [](S s, H& h) {
    return !Trial(h.cluster).play_until(
        [&](const Fact& fact) {
          return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader &&
                 fact.term.value == s.number(1);
        },
        sim::ticks(20));
  });
  book.claim("{1} times out in {2}", [](S s, H& h) {
    return comes_after(
        h, s.clause(2),
        [&](const Fact& fact) {
          return fact.node == s.node(1) && fact.kind == FactKind::kRole &&
                 fact.role != raft::Role::kFollower;
        },
        // Another node may campaign first.
        [&](const Fact& fact) {
          return fact.kind == FactKind::kRole || fact.kind == FactKind::kHalt;
        });
  });
}

void add_client_claims(Book<H>& book) {
  using enum sim::Operation;
  book.claim("the write {1}={2}", [](S s, H& h) {
    const sim::Request& asked = h.request->request;
    return asked.operation == kPut && asked.key == s.text(1) &&
           (asked.value.empty() || asked.value == s.text(2));
  });
  book.claim("the write to {1}", [](S s, H& h) {
    return !sim::is_read(h.request->request.operation) && h.request->request.key == s.text(1);
  });
  book.claim("the read of {1}", [](S s, H& h) {
    return h.request->request.operation == kGet && h.request->request.key == s.text(1);
  });
  book.claim("{1}'s request", [](S s, H& h) { return is_asker(s, 1, h); });
  const auto asked_one = [](State state) {
    return [state](S s, H& h) {
      return is_asker(s, 2, h) && waits_at(h, s.node(3)) && h.node(s.node(3)).state == state;
    };
  };
  book.claim("{1} waits: {2} asked {3}, which is down", asked_one(State::kDown));
  book.claim("{1} waits: {2} asked {3}, which is paused", asked_one(State::kPaused));
  book.claim("{1} waits: {2} asked {3}, which has halted", asked_one(State::kHalted));
  const auto after = [](FactKind kind, bool answer) {
    return
        [=](S s, H& h) { return waits_at(h, s.node(2)) && of_attempt(h, kind, answer) != nullptr; };
  };
  book.claim("{1} waits: {2} has refused it", after(FactKind::kReceive, true));
  book.claim("{1} waits: it did not reach {2}", after(FactKind::kDrop, false));
  book.claim("{1} waits: {2}'s answer was lost", after(FactKind::kDrop, true));
  book.claim("{1} waits for {2}'s answer", after(FactKind::kSend, false));
  book.claim("{1} waits: {2} has restarted, and will not answer", [](S s, H& h) {
    return waits_at(h, s.node(2)) &&
           nullptr != h.record.last(of_attempt(h, FactKind::kSend, false)->event, h.now,
                                    [&](const Fact& fact) {
                                      return fact.kind == FactKind::kRestart &&
                                             fact.node == s.node(2);
                                    });
  });
  book.claim("{1} waits: {2} is handing over to {3}", [](S s, H& h) {
    return h.request->outcome == sim::Outcome::kPending &&
           h.node(s.node(2)).transferee == s.node(3);
  });
  book.claim("{1} is on its way to {2}", [](S s, H& h) {
    return has_flight(h, [&](const auto& one) { return one.to.node == s.node(2) && one.due; });
  });
  book.claim("{1} waits: a message between {2} and {3} is held", [](S s, H& h) {
    return waits_at(h, s.node(3)) && has_flight(h, [](const auto& one) { return !one.due; });
  });
  for (const bool refuses : {false, true}) {
    book.claim(refuses ? "{2} refuses {1}" : "{2} answers {1}", [refuses](S s, H& h) {
      return has_flight(
          h, [&](const auto& one) { return one.from.node == s.node(2) && one.refusal == refuses; });
    });
  }
  book.claim("the answer is on its way to {1}", [](S s, H& h) {
    return has_flight(h, [&](const auto& one) { return one.to == s.endpoint(1) && one.due; });
  });
  book.claim("the client does not know that {1} leads now",
             [](S s, H& h) { return h.node(s.node(1)).leads() && !waits_at(h, s.node(1)); });
  const auto acts = [](FactKind kind, std::size_t time) {
    return [=](S s, H& h) {
      const std::uint64_t client = s.endpoint(1).client;
      return comes_after(
          h, s.clause(time),
          [&](const Fact& fact) {
            return fact.client == client && fact.kind == kind &&
                   (kind != FactKind::kSend || fact.to.node == s.node(2));
          },
          [&](const Fact& fact) {
            return fact.client == client && fact.kind == FactKind::kReceive;
          });
    };
  };
  book.claim("in {3}, {1} tries {2}", acts(FactKind::kSend, 3));
  book.claim("without an answer, {1} tries {2} in {3}", acts(FactKind::kSend, 3));
  book.claim("without an answer, {1} gives up in {2}", acts(FactKind::kRequest, 2));
  book.claim("{1} has succeeded", [](S, H& h) { return h.request->outcome == sim::Outcome::kOk; });
  book.claim("{1} has returned {2}", [](S s, H& h) { return h.request->output == s.text(2); });
  book.claim("{2} has answered {1}", [](S s, H& h) {
    return h.request->outcome == sim::Outcome::kOk && h.request->answered == s.node(2);
  });
  book.claim("{2} has refused {1}", [](S s, H& h) {
    return h.request->outcome != sim::Outcome::kOk && h.request->answered == s.node(2);
  });
  book.claim("{2} has given up {1}", [](S s, H& h) {
    return h.request->outcome == sim::Outcome::kUnknown && is_asker(s, 2, h);
  });
}

void add_entry_claims(Book<H>& book) {
  book.claim("{1} waits: {2} knows of {3} and needs {4}", [](S s, H& h) {
    const NodeId leader = s.node(2);
    const std::uint64_t index = awaited_entry(h).index;
    const std::size_t copies = count_nodes(h, [&](NodeId id) {
      if (!votes_in(h.node(leader).members, id)) return false;
      if (id == leader)
        return h.node(id).durable >= index ||
               h.view.node(id)->mistakes.has(raft::Mistake::kLeaderCountsUnsynced);
      return nullptr != h.record.last(0, h.now, [&](const Fact& fact) {
        return fact.kind == FactKind::kReceive && fact.message_type == "append-reply" &&
               fact.from.node == id && fact.node == leader && !fact.content->reject &&
               fact.content->term.value == h.node(leader).term &&
               fact.content->index.value >= index;
      });
    });
    return waits_at(h, leader) && copies == std::stoull(s.text(3)) &&
           s.number(4) == h.node(leader).members.voters.size() / 2 + 1;
  });
  book.claim("{1} waits: {2} is storing its own copy", [](S s, H& h) {
    return waits_at(h, s.node(2)) && h.node(s.node(2)).durable < awaited_entry(h).index;
  });
  book.claim("{1} waits: {2} has not committed it",
             [](S s, H& h) { return awaited_entry(h).index > h.node(s.node(2)).commit; });
  book.claim("{1} is committed, but {2} does not know that", [](S s, H& h) {
    const std::vector<EntryName> all = h.record.entries_of(*h.request);
    return is_asker(s, 2, h) && h.request->outcome == sim::Outcome::kPending &&
           std::any_of(all.begin(), all.end(),
                       [&](EntryName one) { return h.record.commit(one, h.now).has_value(); });
  });
  book.claim("entry {1} only repeats entry {2}", [](S s, H& h) {
    const NodeState& node = h.node(h.request->asked);
    return awaited_entry(h).index == s.number(1) &&
           node.entry(s.number(1))->data == node.entry(s.number(2))->data;
  });
  book.claim("{1} has a copy, but its answers are lost", [](S s, H& h) {
    return h.record.holds(s.node(1), awaited_entry(h), h.now) &&
           !trial::carries(link_in(h, s.node(1), h.request->asked));
  });
  book.claim("{1} needs a snapshot before it can store a copy",
             [](S s, H& h) { return h.node(s.node(1)).last + 1 < h.node(h.request->asked).first; });
  book.claim("{1} has compacted entries that {2} lacks, so it needs a snapshot",
             [](S s, H& h) { return h.node(s.node(2)).last + 1 < h.node(s.node(1)).first; });
  book.claim("{1} waits: {2} has not applied entry {3}", [](S s, H& h) {
    return waits_at(h, s.node(2)) && h.node(s.node(2)).applied < s.number(3);
  });
  book.claim("entry {1} is committed, but not yet in {2}'s store", [](S s, H& h) {
    return !h.record.commits(s.number(1), h.now).empty() && h.node(s.node(2)).applied < s.number(1);
  });
  book.claim("{1} has not committed entry {2} yet", [](S s, H& h) {
    return h.node(s.node(1)).commit < s.number(2) && h.node(s.node(1)).last >= s.number(2);
  });
  book.claim("not every node has applied entry {1} yet", [](S s, H& h) {
    return count_nodes(h, [&](NodeId id) { return h.node(id).applied < s.number(1); }) > 0;
  });
  book.claim("all members have applied entry {1}", [](S s, H& h) {
    return 0 == count_nodes(h, [&](NodeId id) {
             return raft::is_member(*h.view.members(), id) && h.node(id).applied < s.number(1);
           });
  });
  book.claim("{1} is behind: it has applied up to entry {2} of {3}", [](S s, H& h) {
    return h.node(s.node(1)).applied == s.number(2) && s.number(2) < s.number(3) &&
           h.node(h.view.leader).commit == s.number(3);
  });
  const auto ignores = [](S s, H& h) {
    return h.node(s.node(2)).leads() && h.node(s.node(1)).term > h.node(s.node(2)).term;
  };
  book.claim("{1} has a newer term than the leader {2}", ignores);
  book.claim("{1} stays behind: it has a newer term than the leader {2}", [=](S s, H& h) {
    return ignores(s, h) && h.node(s.node(1)).applied < h.node(s.node(2)).commit;
  });
  book.claim("{1} is in term {2}, and accepts nothing from a leader of term {3}", [](S s, H& h) {
    return h.node(s.node(1)).term == s.number(2) && h.node(h.view.leader).term == s.number(3);
  });
  book.claim("{1} applies entry {2} in {3}", [](S s, H& h) {
    return comes_after(
        h, s.clause(3),
        [&](const Fact& fact) {
          return fact.node == s.node(1) && fact.kind == FactKind::kApply &&
                 fact.applied.value >= s.number(2);
        },
        stops_or_changes(s.node(1)));
  });
  book.claim("{1} sends its next heartbeat in {2}", [](S s, H& h) {
    return comes_after(
        h, s.clause(2),
        [&](const Fact& fact) {
          return fact.node == s.node(1) && fact.kind == FactKind::kSend &&
                 fact.message_type == "heartbeat";
        },
        stops_or_changes(s.node(1)));
  });
  book.claim("{1} proposes to compact the logs up to entry {2}", [](S s, H& h) {
    const NodeState& leader = h.node(s.node(1));
    const auto command = kv::decode(leader.entry(leader.last)->data);
    return command && command->compact_index.value == s.number(2) && leader.applied < leader.last;
  });
}

void add_agreement_claims(Book<H>& book) {
  const auto agreeing = [](const H& h) {
    return count_nodes(
        h, [&](NodeId id) { return *h.view.node(id)->rows == *h.view.nodes.front().rows; });
  };
  const auto agree = [=](std::size_t count) {
    return [=](S s, H& h) {
      return agreeing(h) == h.view.nodes.size() && agreeing(h) == (count > 0 ? count : s.number(1));
    };
  };
  book.claim("both stores agree", agree(2));
  book.claim("all three stores agree", agree(3));
  book.claim("all five stores agree", agree(5));
  book.claim("all {1} stores agree", agree(0));
  book.claim("{1} leads, but the stores differ", [=](S s, H& h) {
    return h.node(s.node(1)).leads() && agreeing(h) < h.view.nodes.size();
  });
}

void add_fault_claims(Book<H>& book) {
  const auto is = [](State state) {
    return [state](S s, H& h) { return h.node(s.node(1)).state == state; };
  };
  book.claim("{1} is down", is(State::kDown));
  book.claim("{1} is paused", is(State::kPaused));
  book.claim("{1} is halted", is(State::kHalted));
  const auto is_named = [](S s, NodeId id) { return id == s.node(2) || lists(s.nodes(1), id); };
  book.claim("{1} and {2} are down", [=](S s, H& h) {
    return 0 == count_nodes(h, [&](NodeId id) {
             return is_named(s, id) != (h.node(id).state == State::kDown);
           });
  });
  book.claim("{1} and {2} are out of its reach", [=](S s, H& h) {
    return 0 == count_nodes(h, [&](NodeId id) {
             return is_named(s, id) && can_converse(h, h.view.leader, id);
           });
  });
  book.claim("{1} is cut off from it", [](S s, H& h) {
    return link_in(h, s.node(1), h.view.leader).cut && link_in(h, h.view.leader, s.node(1)).cut;
  });
  const auto link = [](S s, const H& h) { return link_in(h, s.node(1), s.node(2)); };
  book.claim("the link from {1} to {2} is cut", [=](S s, H& h) { return link(s, h).cut; });
  book.claim("the link from {1} to {2} is held", [=](S s, H& h) { return link(s, h).held; });
  book.claim("the link from {1} to {2} loses every message",
             [=](S s, H& h) { return !trial::carries(link(s, h)); });
  book.claim("the link from {1} to {2} loses some messages",
             [=](S s, H& h) { return link(s, h).quality.loss.numerator > 0; });
  book.claim("the link from {1} to {2} is slow",
             [=](S s, H& h) { return link(s, h).quality.delay.high > sim::ticks(2); });
  for (const bool slow : {false, true}) {
    book.claim(slow ? "all links are slow" : "all links lose some messages", [slow](S, H& h) {
      return 0 == count_nodes(h, [&](NodeId from) {
               return 0 < count_nodes(h, [&](NodeId to) {
                        if (from == to) return false;
                        const sim::LinkQuality quality = link_in(h, from, to).quality;
                        return slow ? quality.delay.high <= sim::ticks(2)
                                    : quality.loss.numerator == 0;
                      });
             });
    });
  }
  book.claim("{1}'s disk is full",
             [](S s, H& h) { return h.view.node(s.node(1))->waits_for_room; });
  book.claim("{1}'s disk is slow", [](S s, H& h) {
    const sim::NodeView* node = h.view.node(s.node(1));
    return node->options.sync_latency > sim::ticks(2) || node->pending_epochs > 0;
  });
  book.claim("{1} or its disk may fail", [](S s, H& h) {
    const sim::NodeView* node = h.view.node(s.node(1));
    return !node->disk_faults.empty() || node->damage || node->trap || node->disk_lies;
  });
}

// The label's event comes at the marked instant, unless something else happens before.
void add_timer_claims(Book<H>& book) {
  const auto at_mark = [](const std::function<bool(S, const sim::ClusterView&,
                                                   const sim::ClusterView&)>& has_happened) {
    return [has_happened](S s, H& h) {
      sim::Cluster before = h.cluster.clone();
      before.run_until(h.marked);
      sim::Cluster after = before.clone();
      after.run_until(h.marked + sim::Duration{1});
      const auto intervenes = [&](const Fact& fact) {
        return fact.at < h.marked &&
               (fact.kind == FactKind::kRole || fact.kind == FactKind::kHalt ||
                fact.kind == FactKind::kCrash || fact.kind == FactKind::kDurable ||
                fact.client != 0);
      };
      return has_happened(s, before.view(), after.view()) ||
             Trial(h.cluster).play_until(intervenes, h.marked - h.view.position.at).has_value();
    };
  };
  using V = const sim::ClusterView&;
  const auto starts_again = at_mark([](S s, V before, V after) {
    return after.node(s.node(1))->timer.value_or(raft::Timer{}).elapsed <
           before.node(s.node(1))->timer.value_or(raft::Timer{}).elapsed;
  });
  book.claim("{1} times out", starts_again);
  book.claim("{1}'s timer", starts_again);
  book.claim("{1}'s heartbeat", at_mark([](S s, V before, V after) {
               return after.node(s.node(1))->heartbeat_elapsed <
                      before.node(s.node(1))->heartbeat_elapsed;
             }));
  book.claim("{1}'s disk is done", at_mark([](S s, V before, V after) {
               return after.node(s.node(1))->pending_epochs <
                          before.node(s.node(1))->pending_epochs ||
                      after.node(s.node(1))->transactions > before.node(s.node(1))->transactions;
             }));
  book.claim("{1} applies", at_mark([](S s, V before, V after) {
               return after.node(s.node(1))->applied > before.node(s.node(1))->applied;
             }));
  book.claim("{1} gives up", at_mark([](S, V before, V after) {
               return after.open_requests.size() < before.open_requests.size();
             }));
  book.claim("{1} tries {2}", at_mark([](S s, V before, V after) {
               return std::any_of(
                   before.open_requests.begin(), before.open_requests.end(), [&](auto id) {
                     const sim::RequestView& request = after.requests[id - 1];
                     return request.client == s.endpoint(1).client &&
                            request.attempts > before.requests[id - 1].attempts &&
                            (request.asked == s.node(2) ||
                             request.attempts > before.requests[id - 1].attempts + 1);
                   });
             }));
}

// True if the node has received an append that was sent after this one, and refused it, before this
// one has arrived or was lost.
bool is_overtaken_append(const H& h, const Fact& sent) {
  const Fact* ended = h.record.last(sent.event, h.now, [&](const Fact& fact) {
    return fact.message == sent.message &&
           (fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop);
  });
  return nullptr != h.record.last(sent.event, ended ? ended->event : h.now, [&](const Fact& fact) {
    const auto is_later = [&](const Fact& one) {
      return one.kind == FactKind::kReceive && one.from == sent.from && one.message > sent.message;
    };
    return fact.node == sent.to.node && fact.has_core &&
           fact.core.kind == raft::EventKind::kAppendRefused &&
           h.record.last(fact.event, fact.event, is_later) != nullptr;
  });
}

void add_surprise_claims(Book<H>& book) {
  book.claim("{1} refused an append that overtook entry {2}", [](S s, H& h) {
    return nullptr != h.record.last(0, h.now, [&](const Fact& sent) {
      if (sent.kind != FactKind::kSend || sent.message_type != "append") return false;
      const std::uint64_t before = sent.content->index.value;
      return sent.to.node == s.node(1) && before < s.number(2) &&
             s.number(2) <= before + sent.content->entries.size() && is_overtaken_append(h, sent);
    });
  });
  book.claim("{1} skipped entry {2}, which repeats entry {3}", [](S s, H& h) {
    const sim::NodeView& node = *h.view.node(s.node(1));
    const auto repeat = kv::decode(node.log->entry({s.number(2)})->data);
    const auto first = kv::decode(node.log->entry({s.number(3)})->data);
    // Another entry may have written the key in between.
    const std::uint64_t written_by = node.rows->find(first->key)->second.index.value;
    return node.applied.value >= s.number(2) && repeat->client == first->client &&
           repeat->sequence == first->sequence && s.number(3) <= written_by &&
           written_by < s.number(2);
  });
  book.claim("{1} sends {2} an append that follows entry {3}", [](S s, H& h) {
    return std::ranges::any_of(h.view.messages, [&](const sim::MessageView& one) {
      return one.type == "append" && one.from.node == s.node(1) && one.to.node == s.node(2) &&
             one.message->index.value == s.number(3);
    });
  });
  book.states_nothing({"messages can arrive out of order, and a log must have no gap",
                       "a leader does not see a follower's log, so it tries where the two match",
                       "a request takes effect only once, even if its client sends it again"});
}

}  // namespace

void add_situation_claims(Book<H>& book) {
  add_majority_claims(book);
  add_leader_claims(book);
  add_client_claims(book);
  add_entry_claims(book);
  add_agreement_claims(book);
  add_fault_claims(book);
  add_timer_claims(book);
  add_surprise_claims(book);
  // The sentence around an amount judges it. The others are rules of Raft, advice, or ignorance.
  book.claim("the lease of {1} has ended, so it must ask a majority",
             [](const Said& s, HeadlineScene& h) {
               const sim::NodeView& node = *h.view.node(s.node(1));
               return h.node(s.node(1)).leads() && node.options.check_quorum && !node.holds_lease &&
                      sim::is_read(h.request->request.operation) && h.request->asked == node.id;
             });
  book.states_nothing({"{1} tick",
                       "{1} ticks",
                       "1 copy",
                       "{1} copies",
                       "1 vote",
                       "{1} votes",
                       "No node is known to lead",
                       "{1} is not known to run",
                       "a leader commits an entry once a majority has stored it",
                       "a leader finds where the logs match, and sends the rest",
                       "a leader needs answers from a majority, not from all",
                       "a leader steps down when it hears of a newer term",
                       "a node answers only after its disk has stored the change",
                       "a node asks for votes when its election timer runs out",
                       "a leader takes no writes until its transfer ends or times out",
                       "with check-quorum, a leader without a majority steps down",
                       "heartbeats prevent an election: heal, or turn on check-quorum",
                       "heartbeats prevent an election, and only healing helps",
                       "a pre-vote changes no term",
                       "before a read, a leader makes sure that it is up to date",
                       "deliver the held messages, or release them",
                       "each node compacts its log when it applies the proposal",
                       "restore the links, or bring stopped nodes back",
                       "restore the links, so that a majority can talk",
                       "write, read or break something"});
}

}  // namespace claims
