// The claims about how the cluster stands after a step, and about the theme of a whole run.
#include <algorithm>
#include <utility>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

bool no_running_leader(const Reading& r) {
  return r.leader() == raft::kNoNode || !r.node(r.leader()).runs();
}

bool has_leaders_log(const Reading& r, NodeId id) {
  return r.node(id).last_entry() == r.node(r.leader()).last_entry();
}

void add_majority_claims(StoryBook& book) {
  book.claim("The leader {1} reaches {2} of {3} voters, counting itself.", [](const Said& said,
                                                                              Reading& r) {
    return r.leader() == said.node(1) && r.reaches(r.leader(), said.number(2), said.number(3));
  });
  book.claim("{1} reaches {2} of the {3} old voters, and {4} of the {5} new ones.",
             [](const Said& said, Reading& r) {
               const auto reaches = [&](const std::vector<NodeId>& voters, std::size_t place) {
                 const auto count = std::ranges::count_if(
                     voters, [&](NodeId id) { return r.run->can_talk(said.node(1), id, r.now()); });
                 return std::cmp_equal(count, said.number(place)) &&
                        voters.size() == said.number(place + 1);
               };
               const raft::ConfState& members = r.node(said.node(1)).members;
               return reaches(members.outgoing, 2) && reaches(members.voters, 4);
             });
  book.claim("A commit needs a majority of both lists.", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->running(r.from.events), [&](NodeId id) {
      return !r.node(id).members.outgoing.empty() ||
             !r.run->node(id, r.from.events).members.outgoing.empty();
    });
  });
  book.claim("The leader reaches a majority of the old voters, and also of the new ones.",
             [](const Said&, Reading& r) {
               return std::ranges::any_of(r.run->leaders(r.from.events), [&](NodeId id) {
                 return !r.run->node(id, r.from.events).members.outgoing.empty() &&
                        r.reaches_majority(id, r.from.events);
               });
             });
  const auto run_without_leader = [](const Reading& r, std::uint64_t count, std::uint64_t of) {
    const std::vector<NodeId> up = r.run->running(r.now());
    return up.size() == count && r.run->nodes(r.now()).size() == of &&
           std::ranges::none_of(up, [&](NodeId id) { return r.node(id).leads(); });
  };
  book.claim("{1} of {2} nodes are running, and none of them leads.",
             [=](const Said& said, Reading& r) {
               return run_without_leader(r, said.number(1), said.number(2));
             });
  book.claim(
      "Only 1 of {1} nodes is running, and it does not lead.",
      [=](const Said& said, Reading& r) { return run_without_leader(r, 1, said.number(1)); });
  book.claim("No node leads.",
             [](const Said&, Reading& r) { return r.run->leaders(r.now()).empty(); });
  book.claim("No node is running.",
             [](const Said&, Reading& r) { return r.run->running(r.now()).empty(); });
  for (const char* key : {"The cluster has no leader", "In the end, the cluster has no leader"})
    book.claim(key, [](const Said&, Reading& r) { return no_running_leader(r); });
  book.claim("In the end, {1} leads without a majority", [](const Said& said, Reading& r) {
    return r.leader() == said.node(1) && !r.run->can_commit(r.leader(), r.now());
  });
  book.claim("{1} is in term {2}, but the leader {3} is only in term {4}.",
             [](const Said& said, Reading& r) {
               return r.node(said.node(1)).term == said.number(2) && r.leader() == said.node(3) &&
                      r.node(r.leader()).term == said.number(4);
             });
  book.claim("With pre-vote, {1} has not raised its term. So it just follows {2} again.",
             [](const Said& said, Reading& r) {
               const NodeState &old = r.run->node(said.node(1), r.from.events),
                               &now = r.node(said.node(1));
               return old.role == sim::RoleName::kPreCandidate && old.term == now.term &&
                      now.leader == said.node(2);
             });
}

void add_straggler_claims(StoryBook& book) {
  const auto each = [&](std::string_view key, std::size_t place,
                        const std::function<bool(const Reading&, NodeId)>& fits) {
    book.claim(key, [=](const Said& said, Reading& r) {
      return std::ranges::all_of(said.nodes(place), [&](NodeId id) { return fits(r, id); });
    });
  };
  const auto stopped = [](const Reading& r, NodeId id) { return !r.node(id).runs(); };
  each("{1} is not running.", 1, stopped);
  each("{1} are not running.", 1, stopped);

  each("Its newest entry has not reached {1} yet.", 1,
       [](const Reading& r, NodeId id) { return !has_leaders_log(r, id); });
  book.claim(
      "The leader {1} and its followers have the same log.", [](const Said& said, Reading& r) {
        const auto& voters = r.node(said.node(1)).members.voters;
        return r.leader() == said.node(1) &&
               std::ranges::all_of(voters, [&](NodeId id) { return has_leaders_log(r, id); });
      });
}

template <class... Kinds>
bool has_command(const Said& /*said*/, Reading& r) {
  return (r.gives<Kinds>([](const Kinds&) { return true; }) || ...);
}

// In a run with a violation, a reader takes the title and the moral for its cause.
bool is_about_a_lost_disk(const Said& /*said*/, Reading& r) {
  if (!r.run->violations().empty()) return r.run->violation_needs_a_lost_disk();
  return std::ranges::any_of(r.run->facts(), [](const Fact& fact) {
    return std::holds_alternative<sim::DiskLost>(fact.detail);
  });
}

void add_theme_claims(StoryBook& book) {
  // The title's claim is that the run has such a command or fact. The subtitle only asks.
  for (const char* key : {"a leader that is cut off", "a network partition"})
    book.claim(key, has_command<sim::Partition, sim::Cut, sim::LinksOnly>);
  book.claim("a paused node", has_command<sim::Pause>);
  book.claim("a change of members", has_command<sim::Change>);
  book.claim("a leadership transfer", has_command<sim::Transfer>);
  book.claim("a local read", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->requests(), [](const sim::RequestView& one) {
      return one.request.read == sim::ReadMode::kLocal;
    });
  });
  book.claim("log replication", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->requests(), [](const sim::RequestView& one) {
      return !sim::is_read(one.request.operation);
    });
  });
  const auto has_fact = [&](std::string_view key,
                            const std::function<bool(const Reading&, const Fact&)>& fits) {
    book.claim(key, [fits](const Said&, Reading& r) {
      return nullptr != r.fact([&](const Fact& fact) { return fits(r, fact); });
    });
  };
  for (const bool leader : {false, true}) {
    has_fact(leader ? "a leader crash" : "a follower crash",
             [leader](const Reading& r, const Fact& fact) {
               return fact.kind == FactKind::kCrash &&
                      r.run->node(fact.node, fact.event - 1).leads() == leader;
             });
  }
  book.claim("a lost disk", is_about_a_lost_disk);
  has_fact("joint consensus", [](const Reading&, const Fact& fact) {
    return fact.kind == FactKind::kConfig && !fact.config.outgoing.empty();
  });
  has_fact("an old entry on a majority", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kTruncate &&
           2 * r.run->logs({{fact.core.index.value, fact.core.term.value}}, fact.event - 1) >
               r.run->nodes(fact.event).size();
  });
  has_fact("a node that returns", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.core.reason == raft::Reason::kHigherTermSeen &&
           r.run->node(fact.node, fact.event - 1).leads() &&
           r.reaches_majority(fact.node, fact.event - 1);
  });
  has_fact("several crashes", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kCrash &&
           r.run->running(fact.event).size() + 1 < r.run->nodes(fact.event).size();
  });
  has_fact("a lost majority", [](const Reading& r, const Fact& fact) {
    const NodeId leader = r.run->leader(fact.event);
    return fact.kind == FactKind::kCrash && !r.run->can_elect(fact.event) &&
           (leader == raft::kNoNode || !r.run->can_commit(leader, fact.event));
  });
  has_fact("the election restriction", [](const Reading&, const Fact& fact) {
    return fact.kind == FactKind::kVote && fact.core.reason == raft::Reason::kLogOlder;
  });
  has_fact("a split vote", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate &&
           is_split(r, fact.term.value);
  });
  book.claim("a repeated write", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->requests(), [&](const sim::RequestView& one) {
      return r.run->entries_of(one).size() > 1;
    });
  });
  has_fact("log compaction", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kNote && fact.node != raft::kNoNode &&
           r.run->node(fact.node, fact.event).first > 1;
  });
  has_fact("pre-vote",
           [](const Reading&, const Fact& fact) { return fact.role == raft::Role::kPreCandidate; });
  has_fact("check-quorum", [](const Reading&, const Fact& fact) {
    return fact.core.reason == raft::Reason::kQuorumLost;
  });
}

void add_subtitle_claims(StoryBook& book) {
  book.states_nothing({"Raft: {1}",
                       "leader election",
                       "What does a node that was cut off do to a healthy leader?",
                       "How can a cluster change several members at once?",
                       "What happens if a node forgets all that it has stored?",
                       "Is an entry safe once a majority has stored it?",
                       "Can any node become leader?",
                       "What happens if several nodes ask for votes at once?",
                       "What happens if a client sends a write twice?",
                       "How do the nodes choose a leader?",
                       "What happens when the network cuts off the leader?",
                       "What happens when the network is cut?",
                       "What happens when a node stands still for a while?",
                       "How many nodes does the cluster need to work?",
                       "What happens when the leader crashes?",
                       "What happens when a follower crashes?",
                       "What does a client get if it reads from one node alone?",
                       "How does a write get committed?",
                       "How do the nodes keep their logs short?",
                       "How does a node catch up after the log was compacted?",
                       "What does pre-vote change?",
                       "What does check-quorum change?",
                       "How does a running cluster change its members?",
                       "How does a leader hand over to another node?"});
}

// A draft ends with a rule of Raft, so its run must not have broken one.
void add_moral_claims(StoryBook& book) {
  for (const char* key :
       {"A node that lacks a committed entry cannot become leader", "Random timeouts break a tie",
        "A repeated write takes effect only once", "A snapshot stands in for compacted entries",
        "With check-quorum, a leader without a majority gives up",
        "With pre-vote, a node that cannot win disturbs nobody",
        "The members change through the log", "A handover is an election without the wait",
        "Only the side with a majority can commit", "The cluster works as long as a majority runs",
        "A leader's crash loses no committed write", "Compaction keeps the logs short",
        "A majority does not wait for the rest", "A write counts once a majority has stored it",
        "A leader needs the votes of a majority",
        "A majority of copies does not make an old entry safe",
        "While members change, both majorities must agree",
        "A node that returns can depose a healthy leader"})
    book.claim(key, [](const Said&, Reading& r) { return r.run->violations().empty(); });
  book.claim("Raft relies on the disks of its nodes", is_about_a_lost_disk);
  book.states_nothing(
      {"A vote or an acknowledgement is a promise. A node that forgets it can break Raft's "
       "guarantees.",
       "So the old voters and the new voters can never decide separately."});
  book.states_nothing(
      {"A leader counts copies only for entries of its own term. Until it has committed one, "
       "another log can still win."});
  book.states_nothing(
      {"Its term has risen while it was cut off. That costs a needless election, which pre-vote "
       "would prevent."});
  book.claim("A local read asks no other node", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->requests(), [](const sim::RequestView& one) {
      return one.request.read == sim::ReadMode::kLocal;
    });
  });
  book.states_nothing(
      {"So the logs stay short, and a node that was away can still catch up.",
       "Without it, that leader would keep taking requests that it cannot commit.",
       "So two leaders do no harm to writes: the one that is cut off can confirm none.",
       "Without a majority it waits, but it loses nothing that was committed.",
       "Only then does the leader apply it, and answer the client.",
       "Sooner or later, one node asks for votes well before the others, and wins.",
       "Each node has one vote in a term, so a term has at most one leader."});
  book.states_nothing(
      {"Without it, that node would come back with a higher term, and the leader would have to "
       "step down."});
  book.states_nothing(
      {"One change at a time is committed like a write. So the cluster never has two majorities "
       "that decide separately."});
  book.states_nothing(
      {"No timer has to run out. But the new leader still needs a new term, and the votes of a "
       "majority."});
  book.states_nothing(
      {"A log without that entry is older than the logs of a majority, and voters refuse an older "
       "log."});
  book.states_nothing(
      {"A majority has each committed entry, and refuses a candidate that lacks it. So each new "
       "leader has it."});
  book.states_nothing(
      {"The leader commits as soon as a majority has an entry. A node that was away gets what it "
       "has missed when it is back."});
  book.states_nothing(
      {"Each request has a number. The nodes remember each client's latest number, and skip a "
       "repeat."});
}

}  // namespace

void add_standing_claims(StoryBook& book) {
  add_majority_claims(book);
  add_straggler_claims(book);
  add_theme_claims(book);
  add_subtitle_claims(book);
  add_moral_claims(book);
}

}  // namespace claims
