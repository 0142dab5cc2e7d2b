// The table in which the user's program keeps bytes of its own.
#include <gtest/gtest.h>

#include <set>

#include "storage/node_store.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {
namespace {

std::unique_ptr<NodeStore> formatted_store(SimDisk& disk) {
  raft::ConfState members;
  members.voters = {{1}};
  return *NodeStore::create(disk, members, {});
}

kv::LogWrite term_with_core_disk(std::uint64_t term) {
  kv::LogWrite write;
  write.hard_state = raft::HardState{raft::Term{term}, {}, {}};
  write.core_disk = std::make_shared<const std::string>(5000, static_cast<char>('0' + term));
  return write;
}

// Term 1 is the write that adds the table, and term 2 one that replaces its row.
TEST(NodeStoreCoreDisk, ACrashLeavesItAndTheTermOfTheSameWrite) {
  std::set<std::uint64_t> terms;
  for (std::uint64_t call = 1; call < 80; ++call) {
    SimDisk disk;
    auto store = formatted_store(disk);
    DiskFaults faults;
    faults.power_off_at_call = disk.mutating_calls() + call;
    disk.set_faults(faults);
    if (store->write_log(term_with_core_disk(1))) (void)store->write_log(term_with_core_disk(2));
    disk.set_faults({});
    disk.crash(raft::Rng(call, 0), Lose::kNothing);
    store.reset();
    auto reopened = NodeStore::open(disk, {});
    ASSERT_TRUE(reopened) << reopened.error().message;
    store = *std::move(reopened);
    const std::uint64_t term = store->hard_state().term.value;
    terms.insert(term);
    EXPECT_EQ(*store->load_core_disk(), term == 0 ? "" : *term_with_core_disk(term).core_disk);
    EXPECT_EQ(store->problems(), std::vector<std::string>{});
  }
  EXPECT_EQ(terms, (std::set<std::uint64_t>{0, 1, 2}));
}

TEST(NodeStoreCoreDisk, AStatementThatIsPreparedLaterWorksOnceItsTableExists) {
  SimDisk disk;
  (void)formatted_store(disk);
  const DiskGuard guard(&disk);
  Connection connection = *Connection::open(NodeStore::kFileName, kSimVfsName, false);
  Statement insert = connection.prepare_later("INSERT INTO later VALUES(?1)");
  const Status early = insert.bind(1, 6).run();
  ASSERT_FALSE(early);
  EXPECT_EQ(early.error().message, "sqlite: no such table: later");
  ASSERT_TRUE(connection.execute("CREATE TABLE later(number)"));
  ASSERT_TRUE(insert.bind(1, 7).run());
  EXPECT_EQ(*connection.query_number("SELECT sum(number) FROM later"), 7U);
}

TEST(NodeStoreCoreDisk, DamageIsFound) {
  for (const char* damage : {"UPDATE core_disk SET data = x'00'", "DELETE FROM core_disk"}) {
    SimDisk disk;
    ASSERT_TRUE(formatted_store(disk)->write_log(term_with_core_disk(1)));
    {
      const DiskGuard guard(&disk);
      ASSERT_TRUE(Connection::open(NodeStore::kFileName, kSimVfsName, false)->execute(damage));
    }
    const auto bytes = (*NodeStore::open(disk, {}))->load_core_disk();
    ASSERT_FALSE(bytes);
    EXPECT_NE(bytes.error().message.find("table core_disk: row 1"), std::string::npos);
  }
}

}  // namespace
}  // namespace storage
