// The search with pre-vote drops most worlds. It must not lose what the exact search can reach.
#include "app/checking/explore/cover.h"

#include <gtest/gtest.h>

#include <vector>

#include "raft/rng.h"

namespace explore {
namespace {

Bounds with_pre_vote(std::uint64_t entries, std::uint64_t crashes, std::uint64_t campaigns) {
  Bounds bounds;
  bounds.pre_vote = true;
  bounds.entries = entries;
  bounds.crashes = crashes;
  bounds.campaigns = campaigns;
  return bounds;
}

// Before the last crash, a node may hold back an answer that the covering search sends at once. So
// only the worlds after it are compared.
void expect_random_schedules_covered(const Bounds& bounds) {
  const Limits limits;
  Cover cover(bounds, {}, limits);
  const auto outcome = cover.run(nullptr);
  ASSERT_TRUE(outcome.has_value());
  ASSERT_EQ(outcome->end, End::kWhole);
  Rules rules(bounds, {}, cover.atlas());
  raft::Rng rng(1, 2, 3);
  std::uint64_t compared = 0;
  for (int walk = 0; walk < 3000; ++walk) {
    World world = rules.begin();
    for (int step = 0; step < 60; ++step) {
      std::vector<Move> moves;
      rules.moves(world, [&](const Move& move) { moves.push_back(move); });
      if (moves.empty()) break;
      const Move move = moves[rng.below(moves.size())];
      if (move.kind == MoveKind::kCrash && rng.below(6) != 0) continue;  // or it comes early
      Next next;
      if (!rules.make(world, move, next) || next.outside) continue;
      world = next.world;
      if (world.crashes < bounds.crashes) continue;
      ASSERT_TRUE(cover.covers(world)) << "walk " << walk << ", step " << step;
      ++compared;
    }
  }
  EXPECT_GT(compared, 10'000U);
}

TEST(Cover, HasEveryWorldOfRandomSchedules) {
  expect_random_schedules_covered(with_pre_vote(2, 0, 0));
}

TEST(Cover, HasEveryWorldAfterACrash) { expect_random_schedules_covered(with_pre_vote(1, 1, 0)); }

// Here the requests and refusals of a pre-vote bring news of a committed change.
TEST(Cover, HasEveryWorldWhenMembersChange) {
  Bounds bounds = with_pre_vote(3, 1, 0);
  bounds.nodes = 2;
  bounds.changes = 1;
  expect_random_schedules_covered(bounds);
}

TEST(Cover, DoesNotCoverWhatNeedsMoreCampaigns) {
  const Bounds bounds = with_pre_vote(1, 0, 1);
  const Limits limits;
  Cover cover(bounds, {}, limits);
  ASSERT_TRUE(cover.run(nullptr).has_value());
  Rules rules(bounds, {}, cover.atlas());
  Next one;
  Next two;
  ASSERT_TRUE(rules.make(rules.begin(), {MoveKind::kCampaign, 0}, one));
  ASSERT_TRUE(rules.make(one.world, {MoveKind::kCampaign, 1}, two));
  two.world.campaigns = 1;
  EXPECT_TRUE(cover.covers(one.world));
  EXPECT_FALSE(cover.covers(two.world));
}

TEST(Cover, MissesNoMistake) {
  using raft::Mistake;
  const auto finds = [](Mistake mistake, Bounds bounds) {
    bounds.mistakes.set(mistake, true);
    return !Cover(bounds, {}, {}).run(nullptr).has_value();
  };
  for (const Mistake mistake :
       {Mistake::kAppendAlwaysTruncates, Mistake::kVoteWithoutLogCheck, Mistake::kMatchFromOwnLast,
        Mistake::kCommitWithoutFloor, Mistake::kMatchMayFall, Mistake::kVoteTwice,
        Mistake::kPreVoteCounts}) {
    EXPECT_TRUE(finds(mistake, with_pre_vote(2, 0, 0))) << raft::mistake_name(mistake);
  }
  for (const Mistake mistake :
       {Mistake::kVoteNotDurable, Mistake::kOwnVoteNotDurable, Mistake::kAckBeforeSync,
        Mistake::kLeaderCountsUnsynced, Mistake::kTermLostOnRestart}) {
    EXPECT_TRUE(finds(mistake, with_pre_vote(2, 1, 2))) << raft::mistake_name(mistake);
  }
}

TEST(Cover, ThreadsChangeNothing) {
  const Bounds bounds = with_pre_vote(1, 1, 3);
  Limits three;
  three.threads = 3;
  const Outcome alone = *search({bounds, nullptr, {}}, {});
  const Outcome shared = *search({bounds, nullptr, {}}, three);
  EXPECT_EQ(alone.end, End::kWhole);
  EXPECT_EQ(alone.survey.states, shared.survey.states);
  EXPECT_EQ(alone.survey.tried, shared.survey.tried);
}

TEST(Cover, EndsWhenMemoryOrPatienceEnds) {
  const Bounds bounds = with_pre_vote(2, 3, 0);
  Limits limits;
  limits.bytes = 4 << 20;
  EXPECT_EQ(search({bounds, nullptr, {}}, limits)->end, End::kMemory);
  limits = {};
  limits.more = [](const Survey& survey) { return survey.states < 1000; };
  EXPECT_EQ(search({bounds, nullptr, {}}, limits)->end, End::kStopped);
}

TEST(LargestSets, KeepsOnlyWhatNoOtherSetIncludes) {
  using Set = std::vector<std::uint32_t>;
  LargestSets sets;
  sets.add(7, Set{0b0011});
  sets.add(7, Set{0b1100});
  EXPECT_TRUE(sets.includes(7, Set{0b0001, 0}));
  EXPECT_FALSE(sets.includes(7, Set{0b0110}));
  EXPECT_FALSE(sets.includes(7, Set{0b0001, 1}));
  EXPECT_FALSE(sets.includes(9, Set{0}));
  sets.add(7, Set{0b0111, 1});
  EXPECT_FALSE(sets.has(7, Set{0b0011}));
  EXPECT_TRUE(sets.has(7, Set{0b1100}));
  EXPECT_TRUE(sets.has(7, Set{0b0111, 1}));
}

}  // namespace
}  // namespace explore
