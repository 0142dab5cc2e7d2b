// A leader may send only so many entries in one append. The first story measures that batch. The
// others repeat stories of followers and leaders with logs that are longer.
#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "app/addons/own_raft/small_cases/follower_stories.h"
#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "app/addons/own_raft/small_cases/two_step_groups.h"

namespace small_cases {
namespace {

using words::phrase;

constexpr std::uint64_t kNoBatch = 0;

// Returns how many entries a follower gets at once when it lacks more than `most`.
std::optional<std::uint64_t> measure_batch(Cluster& cluster, std::uint64_t most) {
  elect(cluster, kN1, {kN2});
  cluster.propose(kN1);
  commit_all(cluster, kN1, {kN2}, true);
  pass_on(cluster, kN2, kN1);
  const raft::Index had = cluster[kN2].last();
  grow(cluster, kN1, {had.value + most + 1});
  cluster.lose_all();
  if (!talk(cluster, kN1, {kN2}, [&] { return cluster[kN2].last() > had; })) {
    cluster.give_up(phrase("a follower does not get the leader's log"));
    return std::nullopt;
  }
  // A leader may try a single entry first, and send more after the reply.
  const raft::Index first = cluster[kN2].last();
  talk(cluster, kN1, {kN2},
       [&] { return cluster[kN2].last() > first || has_log_of(cluster, kN2, kN1); });
  if (has_log_of(cluster, kN2, kN1) &&
      (first.value == had.value + 1 || first == cluster[kN1].last()))
    return kNoBatch;
  return std::max(first.value - had.value, cluster[kN2].last().value - first.value);
}

std::vector<int> entries_of_term(int term, std::uint64_t count) {
  return std::vector<int>(count, term);
}

using LongStory = void (*)(Cluster& cluster, std::uint64_t batch);
constexpr LongStory kLongStories[] = {
    // A whole batch matches, and the entries after it conflict.
    [](Cluster& cluster, std::uint64_t batch) {
      LogPair pair{entries_of_term(1, batch + 1), entries_of_term(1, batch + 1)};
      pair.sender.back() = 2;
      play_late_follower(cluster, pair);
    },
    // The follower's conflicting entries reach beyond the first batch.
    [](Cluster& cluster, std::uint64_t batch) {
      play_late_follower(cluster, {entries_of_term(1, batch + 2), entries_of_term(2, batch + 1)});
    },
    // The first batch has only entries of an older term (§5.4.2).
    [](Cluster& cluster, std::uint64_t batch) { play_reign(cluster, {.leader = batch + 1}); },
    // The follower acknowledges a matching batch, and its log is as long as the leader's.
    [](Cluster& cluster, std::uint64_t batch) {
      play_reign(cluster, {.shared = batch, .leader = 1, .follower = 3});
    },
};

std::vector<Story> batch_stories(Depth depth) {
  const std::uint64_t most = depth == Depth::kThorough ? 256 : 100;
  const auto batch = std::make_shared<std::optional<std::uint64_t>>();
  std::vector<Story> stories{{[=](Cluster& cluster) { *batch = measure_batch(cluster, most); }}};
  for (const LongStory story : kLongStories) {
    const auto play = [=](Cluster& cluster) {
      if (!*batch) return cluster.give_up(phrase("a follower does not get the leader's log"));
      if (**batch != kNoBatch) story(cluster, **batch);
    };
    stories.push_back({.play = play, .fresh = stories.size() == 1});
  }
  return stories;
}

}  // namespace

Group batch_group() {
  return {
      .name = "small-batches",
      .title = phrase("logs are repaired and committed correctly when one append is not enough"),
      .part = "2AB",
      .lab_part = "3B",
      .builds_on = {"write", "commit-by-majority", "catch-up", "conflict", "earlier-terms"},
      .stories = batch_stories};
}

}  // namespace small_cases
