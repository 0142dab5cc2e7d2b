// What lets a search leave things out: names that do not matter, messages that can do nothing more.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <vector>

#include "app/checking/explore/world.h"

namespace explore {
namespace {

// Every world within the bounds, each once.
template <class Look>
void walk(Rules& rules, const Look& look) {
  std::vector<World> level{rules.begin()};
  std::set<std::uint64_t> seen{rules.fingerprint(level.front())};
  while (!level.empty()) {
    std::vector<World> next_level;
    for (const World& world : level) {
      look(world);
      rules.moves(world, [&](const Move& move) {
        Next next;
        if (!rules.make(world, move, next) || next.outside) return;
        if (seen.insert(rules.fingerprint(next.world)).second) next_level.push_back(next.world);
      });
    }
    level = std::move(next_level);
  }
}

TEST(World, NodesThatChangePlacesAreTheSameWorld) {
  Bounds bounds;
  bounds.entries = 1;
  bounds.crashes = 0;
  Atlas atlas(bounds, {}, false);
  Rules rules(bounds, {}, atlas);
  // n1 or n3 campaigns, and whoever comes next votes for it.
  const auto after = [&](std::uint8_t candidate, std::uint8_t voter) {
    World world = rules.begin();
    Next next;
    EXPECT_TRUE(rules.make(world, {MoveKind::kCampaign, candidate}, next));
    world = next.world;
    std::uint64_t found = 0;
    rules.moves(world, [&](const Move& move) {
      if (move.kind != MoveKind::kDeliver || move.node != voter || found != 0) return;
      EXPECT_TRUE(rules.make(world, move, next));
      found = rules.fingerprint(next.world);
    });
    return found;
  };
  EXPECT_EQ(after(0, 1), after(2, 0));
  EXPECT_EQ(after(0, 1), after(0, 2));
  World world = rules.begin();
  EXPECT_NE(after(0, 1), rules.fingerprint(world));
}

// Such a message changes nothing at a member in any state in which it counts as spent.
class SpentMessages : public testing::TestWithParam<bool> {};

TEST_P(SpentMessages, DoNothing) {
  Bounds bounds;
  bounds.entries = 1;
  bounds.pre_vote = GetParam();
  if (bounds.pre_vote) bounds.campaigns = 2;
  if (bounds.pre_vote) bounds.crashes = 0;
  Atlas atlas(bounds, {}, false);
  Rules rules(bounds, {}, atlas);
  std::set<MemberNumber> members;
  walk(rules, [&](const World& world) {
    members.insert(world.members.begin(), world.members.begin() + 3);
  });
  Desk desk(atlas);
  std::uint64_t spent = 0;
  const std::uint64_t messages = atlas.messages();
  for (const MemberNumber member : members) {
    const MemberFacts& facts = atlas.facts(member);
    for (MessageNumber message = 0; message < messages; ++message) {
      if (atlas.message_facts(message).to != facts.node ||
          !rules.is_spent(atlas.message_facts(message), facts)) {
        continue;
      }
      // Of a member that may yet crash the writes under way count, too.
      const Reaction& reaction = desk.act(member, MoveKind::kDeliver, message, false);
      const MemberFacts& after = atlas.facts(reaction.next);
      ++spent;
      EXPECT_EQ(reaction.messages, 0);
      EXPECT_EQ(after.role, facts.role);
      EXPECT_EQ(after.term, facts.term);
      EXPECT_EQ(after.log, facts.log);
      EXPECT_EQ(after.commit, facts.commit);
      EXPECT_EQ(after.writes, facts.writes);
      EXPECT_EQ(after.match, facts.match);
    }
  }
  EXPECT_GT(spent, 1000u);
}

INSTANTIATE_TEST_SUITE_P(PreVote, SpentMessages, testing::Bool());

std::set<std::uint64_t> all_worlds(const Bounds& bounds) {
  Atlas atlas(bounds, {}, false);
  Rules rules(bounds, {}, atlas);
  std::vector<World> open{rules.begin()};
  std::set<std::uint64_t> seen{rules.fingerprint(open.back())};
  while (!open.empty()) {
    const World world = open.back();
    open.pop_back();
    rules.moves(world, [&](const Move& move) {
      Next next;
      if (!rules.make(world, move, next) || next.outside) return;
      if (seen.insert(rules.fingerprint(next.world)).second) open.push_back(next.world);
    });
  }
  return seen;
}

TEST(Shards, TogetherTheyHaveEveryWorldAndEachHasLess) {
  Bounds bounds;
  bounds.entries = 1;
  const std::set<std::uint64_t> whole = all_worlds(bounds);
  std::set<std::uint64_t> together;
  for (std::uint64_t index = 0; index < 3; ++index) {
    bounds.shard = {index, 3};
    const std::set<std::uint64_t> part = all_worlds(bounds);
    EXPECT_LT(part.size(), whole.size());
    together.insert(part.begin(), part.end());
  }
  EXPECT_TRUE(together == whole);
}

}  // namespace
}  // namespace explore
