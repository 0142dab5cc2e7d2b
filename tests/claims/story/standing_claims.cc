// The claims about how the cluster stands after a step, and those of the lecturer's notes.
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

// Most of the lecturer's notes are about Raft, and not about the run.
void add_lecturer_claims(StoryBook& book) {
  book.claim(
      "Ask which leader can commit. Raft promises one leader in a term, and not one at a time "
      "(paper, section 5.2).",
      [](const Said&, Reading& r) { return r.run->leaders(r.now()).size() > 1; });
  book.states_nothing(
      {"A voter compares the terms of the last entries first, and only then the lengths (paper, "
       "section 5.4.1)."});
  book.states_nothing(
      {"Explain the picture: the crown marks a leader, and each term has its own colour."});
  book.states_nothing(
      {"The class sees the fault, but the other nodes do not. To them, a crash, a cut and a slow "
       "link look the same."});
  book.states_nothing(
      {"Ask what a node must keep on its disk: its term, its vote and its log (paper, figure 2)."});
  book.states_nothing(
      {"Keep three words apart: an entry is stored, then committed, and then applied (paper, "
       "section 5.3)."});
  book.states_nothing(
      {"Terms are Raft's clock: they let a node see that it is out of date (paper, section 5.1)."});
  book.states_nothing(
      {"Ask whether a client was told “done” for this entry. Raft protects only committed entries "
       "(paper, section 5.3)."});
  book.states_nothing(
      {"Figure 8 of the paper shows why a leader must not count the copies of an older entry."});
  book.states_nothing(
      {"A node keeps the index and the term of its last compacted entry, so the next append can "
       "still be checked (paper, section 7)."});
  book.states_nothing(
      {"Ask why the nodes cannot all switch to the new members at the same moment (paper, section "
       "6)."});
}

}  // namespace

void add_standing_claims(StoryBook& book) {
  add_majority_claims(book);
  add_straggler_claims(book);
  add_lecturer_claims(book);
}

}  // namespace claims
