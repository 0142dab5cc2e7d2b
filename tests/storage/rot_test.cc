// The disk's list of rot agrees with the damage that a node finds.
#include <gtest/gtest.h>

#include <cstdint>
#include <set>

#include "storage/node_store.h"
#include "storage/sim_disk.h"

namespace storage {
namespace {

TEST(Rot, IsListedAgainIfACrashLosesItsRewriting) {
  std::set<bool> met;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    SimDisk disk;
    const auto store = NodeStore::create(disk, {{{1}, {2}, {3}}, {}, {}, {}, false}, {});
    ASSERT_TRUE(store);
    disk.complete_all();
    ASSERT_TRUE(disk.rot({RotKind::kVote, 0, {}}, true));
    ASSERT_TRUE((*store)->write_log({raft::HardState{{1}, {2}, {}}, {}, {}}));
    ASSERT_TRUE(disk.rots().empty());
    while (disk.pending_epochs() > seed % 4) disk.complete_epoch();
    disk.crash(raft::Rng(seed), Lose::kUnsynced);
    const auto restarted = NodeStore::open(disk, {});
    ASSERT_TRUE(restarted);
    EXPECT_EQ(disk.rots().size(), (*restarted)->notes().size()) << seed;
    met.insert(disk.rots().empty());
  }
  EXPECT_EQ(met.size(), 2U);
}

TEST(Rot, MoreOfItDoesNotHealWhatAnUnfinishedRewritingLeaves) {
  for (const bool lies : {false, true}) {
    SimDisk disk;
    const auto store = NodeStore::create(disk, {{{1}, {2}, {3}}, {}, {}, {}, false}, {});
    ASSERT_TRUE(store);
    disk.complete_all();
    disk.set_faults({.lie = lies});
    for (std::uint64_t term = 1; term <= 2; ++term) {
      ASSERT_TRUE(disk.rot({RotKind::kVote, 0, {}}, true));
      ASSERT_TRUE((*store)->write_log({raft::HardState{{term}, {2}, {}}, {}, {}}));
      if (lies) disk.complete_all();
    }
    disk.crash(raft::Rng(1), Lose::kUnsynced);
    const auto restarted = NodeStore::open(disk, {});
    ASSERT_TRUE(restarted) << lies;
    EXPECT_EQ((*restarted)->notes().size(), 1U) << lies;
    EXPECT_EQ(disk.rots().size(), 1U) << lies;
  }
}

}  // namespace
}  // namespace storage
