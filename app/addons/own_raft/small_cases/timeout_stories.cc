// n1 votes for a candidate that falls silent. Its timer then starts one election after another,
// since it gets no vote either.
#include <cstdint>
#include <vector>

#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/two_step_groups.h"

namespace small_cases {
namespace {

using words::phrase;

struct Wait {
  std::uint64_t ticks = 0;
  const Case* election = nullptr;  // the tick that has ended it
};

// Pre-votes get their replies, because a core may keep its timeout from one pre-vote to the next.
Wait wait_for_election(Cluster& cluster) {
  constexpr std::uint64_t kMostTicks = 10 * kElectionTick;
  const raft::Term term = cluster[kN1].term;
  Wait wait;
  while (cluster[kN1].term == term && !cluster.stopped()) {
    if (++wait.ticks > kMostTicks) cluster.give_up(phrase("{1} does not start an election", kN1));
    wait.election = &cluster.tick(kN1);
    for (const SentPtr& sent : cluster.take(kN1, kN2)) {
      if (!asks_for_vote(*sent)) cluster.deliver(sent);
    }
    pass_on(cluster, kN2, kN1);
    cluster.take(kN1, kN3);
  }
  return wait;
}

void play_timeouts(Cluster& cluster) {
  // A core that draws from only two values has so many equal ones once in half a million checks.
  constexpr int kElections = 20;
  if (stand(cluster, kN2, {kN1})) cluster.deliver(vote_request(cluster, kN2, kN1));
  cluster.lose_all();
  const Wait first = wait_for_election(cluster);
  const Wait second = wait_for_election(cluster);
  for (int elections = 1; elections < kElections; ++elections) {
    if (wait_for_election(cluster).ticks != second.ticks) return;
  }
  if (cluster.stopped()) return;
  cluster.accuse(
      *first.election,
      {"same-timeout", "§5.2",
       phrase("{1} waits exactly {2} ticks in each of {3} elections in a row; draw a new "
              "random timeout for each election, or a split vote can repeat for ever",
              kN1, second.ticks, kElections)});
}

}  // namespace

Group timeout_group() {
  return {.name = "small-timeouts",
          .title = phrase("a candidate draws a new timeout for each election"),
          .part = "2AA",
          .lab_part = "3A",
          .builds_on = {"election", "timeout", "split-vote"},
          .stories = [](Depth) { return std::vector<Story>{{play_timeouts}}; },
          .counts = [](const Case& one) { return one.call == Call::kTick; }};
}

}  // namespace small_cases
