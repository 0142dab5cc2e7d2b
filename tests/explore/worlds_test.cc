// Packed worlds come back as they were.
#include <gtest/gtest.h>

#include <tuple>

#include "app/checking/explore/worlds.h"
#include "raft/rng.h"

namespace explore {
namespace {

auto fields_of(const World& world) {
  const auto& [members, applied, commits, leaders, campaigns, writes, crashes, duplicates, changes,
               transfers, compactions, reads, answered_before, answered, messages, in_flight] =
      world;
  return std::tuple(members, applied, commits, leaders, campaigns, writes, crashes, duplicates,
                    changes, transfers, compactions, reads, answered_before, answered,
                    std::vector(in_flight.data(), in_flight.data() + messages));
}

World random_world(raft::Rng& rng) {
  const auto fill = [&rng]<class Number>(Number& number) {
    number = static_cast<Number>(rng.below(UINT64_MAX) >> rng.below(64));
  };
  World world;
  for (MemberNumber& member : world.members) fill(member);
  for (MessageNumber& message : world.in_flight) fill(message);
  fill(world.applied);
  fill(world.commits);
  fill(world.leaders);
  fill(world.answered_before);
  for (std::uint8_t* count :
       {&world.campaigns, &world.writes, &world.crashes, &world.duplicates, &world.changes,
        &world.transfers, &world.compactions, &world.reads, &world.answered}) {
    *count = static_cast<std::uint8_t>(rng.below(16));
  }
  world.messages = static_cast<std::uint16_t>(rng.below(kMostMessages + 1));
  return world;
}

TEST(Worlds, KeepsEveryFieldAtAnySize) {
  Bounds bounds;
  bounds.nodes = kMostNodes;
  raft::Rng rng(1, 1);
  std::vector<World> plain;
  Worlds packed(bounds);
  for (int i = 0; i < 1000; ++i) packed.add(plain.emplace_back(random_world(rng)));
  std::size_t at = 0;
  World read;
  for (const World& world : plain) {
    packed.read(at, read);
    ASSERT_EQ(fields_of(read), fields_of(world));
  }
  EXPECT_EQ(at, packed.end());
}

}  // namespace
}  // namespace explore
