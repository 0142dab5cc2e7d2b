#include "storage/database_tables.h"

#include <gtest/gtest.h>

#include "storage/node_store.h"

namespace storage {
namespace {

TEST(SmallTables, GiveTheFirstRowsOfAllButTheLogAndTheKeys) {
  SimDisk disk;
  raft::ConfState config;
  config.voters = {{1}, {2}};
  const auto store = NodeStore::create(disk, config, {});
  ASSERT_TRUE(store);
  ASSERT_TRUE((*store)->stage_chunk({{7}, {2}, 3}, 1, "bytes"));
  const auto found = small_tables(disk, 1);
  ASSERT_TRUE(found);
  std::string counts;
  for (const TableRows& table : *found)
    counts += table.name + " " + std::to_string(table.rows.size()) + "/" +
              std::to_string(table.count) + ";";
  ASSERT_EQ(counts, "hard_state 1/2;meta 1/2;sessions 0/0;snapshot_chunks 1/1;");
  EXPECT_EQ(found->at(1).columns.at(8), "config");
  EXPECT_EQ(std::get<std::string>(found->at(1).rows[0].at(8)), "1,2;;;;0");
  EXPECT_EQ(std::get<std::uint64_t>(found->back().rows[0].at(1)), 7U);
  EXPECT_EQ(std::get<TableRows::Blob>(found->back().rows[0].back()).bytes, 5U);
}

TEST(SmallTables, NeedADatabase) { EXPECT_FALSE(small_tables(SimDisk(), 1)); }

}  // namespace
}  // namespace storage
