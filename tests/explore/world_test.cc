// What lets a search leave things out: names that do not matter, messages that can do nothing more.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <vector>

#include "app/checking/explore/same.h"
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
void expect_spent_messages_do_nothing(const Bounds& bounds) {
  Atlas atlas(bounds, {}, false);
  Rules rules(bounds, {}, atlas);
  std::set<MemberNumber> members;
  walk(rules, [&](const World& world) {
    members.insert(world.members.begin(), world.members.begin() + bounds.nodes);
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
      const Reaction& reaction = desk.act(member, MoveKind::kDeliver, message, Ahead::kCrash);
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

TEST(SpentMessages, DoNothing) {
  Bounds bounds;
  bounds.entries = 1;
  expect_spent_messages_do_nothing(bounds);
}

TEST(SpentMessages, DoNothingWithPreVote) {
  Bounds bounds;
  bounds.entries = 1;
  bounds.pre_vote = true;
  bounds.campaigns = 2;
  bounds.crashes = 0;
  expect_spent_messages_do_nothing(bounds);
}

// An old vote request can bring news of a change, and a member may answer an old leader.
TEST(SpentMessages, DoNothingWhenMembersChange) {
  Bounds bounds;
  bounds.nodes = 2;
  bounds.terms = 3;
  bounds.changes = 1;
  expect_spent_messages_do_nothing(bounds);
}

TEST(World, VoteRequestsDifferByTheirCommit) {
  raft::Message request;
  request.type = raft::MessageType::kVote;
  request.from = {1};
  request.to = {2};
  request.term = {3};
  request.commit = {1};
  request.commit_term = {1};
  raft::Message other_index = request;
  other_index.commit = {2};
  raft::Message other_term = request;
  other_term.commit_term = {2};
  Atlas atlas({}, {}, false);
  const MessageNumber number = atlas.number_of(request);
  for (const raft::Message& other : {other_index, other_term}) {
    EXPECT_FALSE(same(request, other));
    EXPECT_NE(*atlas.message_sums(number), *atlas.message_sums(atlas.number_of(other)));
  }
}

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
