// The claims about how the cluster stands after a step, and about the theme of a whole run.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

bool no_running_leader(const Reading& r) {
  return r.leader() == raft::kNoNode || !r.node(r.leader()).runs();
}

bool can_elect(const Reading& r) {
  return std::ranges::any_of(r.run->running(r.now()), [&](NodeId id) {
    return votes_in(r.node(id).members, id) && r.reaches_majority(id, r.now());
  });
}

bool has_leaders_log(const Reading& r, NodeId id) {
  return r.node(id).last_entry() == r.node(r.leader()).last_entry();
}

void add_majority_claims(StoryBook& book) {
  book.claim("The leader {1} reaches {2} of {3} voters, counting itself.", [](const Said& said,
                                                                              Reading& r) {
    return r.leader() == said.node(1) && r.reaches(r.leader(), said.number(2), said.number(3));
  });
  for (const bool has : {true, false}) {
    book.claim(
        has ? "It has a majority, so it can still commit."
            : "It has no majority, so it cannot commit new entries.",
        [has](const Said&, Reading& r) { return r.reaches_majority(r.leader(), r.now()) == has; });
    book.claim(has ? "A majority can talk, so it can elect a leader."
                   : "No majority can talk, so no node can win an election.",
               [has](const Said&, Reading& r) { return can_elect(r) == has; });
  }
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
  book.claim("No node is running.",
             [](const Said&, Reading& r) { return r.run->running(r.now()).empty(); });
  for (const char* key : {"The cluster has no leader", "In the end, the cluster has no leader"})
    book.claim(key, [](const Said&, Reading& r) { return no_running_leader(r); });
  book.claim("In the end, {1} leads without a majority", [](const Said& said, Reading& r) {
    return r.leader() == said.node(1) && !r.reaches_majority(r.leader(), r.now());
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
  each("{1} cannot reach {2}.", 2,
       [](const Reading& r, NodeId id) { return !r.run->can_talk(r.leader(), id, r.now()); });
  each("Its newest entry has not reached {1} yet.", 1,
       [](const Reading& r, NodeId id) { return !has_leaders_log(r, id); });
  each("In the end, {1} have the same log", 1, has_leaders_log);
  book.claim("In the end, all {1} nodes have the same log", [](const Said& said, Reading& r) {
    const std::vector<NodeId> all = r.run->nodes(r.now());
    return all.size() == said.number(1) &&
           std::ranges::all_of(all, [&](NodeId id) { return has_leaders_log(r, id); });
  });
  book.claim(
      "The leader {1} and its followers have the same log.", [](const Said& said, Reading& r) {
        const auto& voters = r.node(said.node(1)).members.voters;
        return r.leader() == said.node(1) &&
               std::ranges::all_of(voters, [&](NodeId id) { return has_leaders_log(r, id); });
      });
  book.claim("No write that a client saw succeed has been lost.", [](const Said&, Reading& r) {
    return std::ranges::all_of(r.run->requests(), [&](const sim::RequestView& one) {
      return one.outcome != sim::Outcome::kOk || one.request.operation != sim::Operation::kPut ||
             std::ranges::any_of(r.run->entries_of(one), [&](EntryName name) {
               return r.run->holds(r.leader(), name, r.now());
             });
    });
  });
}

void add_theme_claims(StoryBook& book) {
  // The title's claim is that the run has such a command or fact. The subtitle only asks.
  const auto has_command = [&](std::string_view key, std::vector<std::string> words) {
    book.claim(key, [words](const Said&, Reading& r) {
      return r.tells([&](const KnownRun::Given& given) {
        return std::ranges::any_of(words, [&](const std::string& word) {
          return given.line.find(word) != std::string::npos;
        });
      });
    });
  };
  has_command("a leader that is cut off", {"partition", "cut", "links only"});
  has_command("a network partition", {"partition", "cut", "links only"});
  has_command("a paused node", {"pause"});
  has_command("a local read", {"read=local"});
  has_command("log replication", {"put"});
  has_command("a change of members", {"change"});
  has_command("a leadership transfer", {"transfer"});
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
  has_fact("several crashes", [](const Reading& r, const Fact& fact) {
    return fact.kind == FactKind::kCrash &&
           r.run->running(fact.event).size() + 1 < r.run->nodes(fact.event).size();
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
  book.states_nothing(
      {"Raft: {1}", "leader election", "How do the nodes choose a leader?",
       "What happens when the network cuts off the leader?",
       "What happens when the network is cut?",
       "What happens when a node stands still for a while?",
       "How many nodes does the cluster need to work?", "What happens when the leader crashes?",
       "What happens when a follower crashes?",
       "What does a client get if it reads from one node alone?", "How does a write get committed?",
       "How do the nodes keep their logs short?",
       "How does a node catch up after the log was compacted?", "What does pre-vote change?",
       "What does check-quorum change?", "How does a running cluster change its members?",
       "How does a leader hand over to another node?"});
}

}  // namespace

void add_standing_claims(StoryBook& book) {
  add_majority_claims(book);
  add_straggler_claims(book);
  add_theme_claims(book);
}

}  // namespace claims
