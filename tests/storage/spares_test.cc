// A connection that served another disk must behave like a new one.
#include <gtest/gtest.h>

#include "storage/node_store.h"
#include "tests/storage/entries.h"

namespace storage {
namespace {

void store_one_entry(SimDisk& disk, const std::string& data) {
  auto store = NodeStore::create(disk, {{{1}}, {}, {}, {}, false}, {});
  ASSERT_TRUE(store);
  expect_ok((*store)->write_log({.hard_state = {}, .entries = {entry(1, 1, data)}}));
  disk.complete_all();
}

std::string first_entry(SimDisk& disk) {
  const auto store = NodeStore::open(disk, {});
  return store ? (*store)->log().at({1})->data : store.error().message;
}

// The two files have the same header, so SQLite alone would take one for the other.
TEST(Spares, RememberNoPage) {
  SimDisk first;
  SimDisk second;
  store_one_entry(first, "first");
  store_one_entry(second, "other");
  ASSERT_EQ(first.contents(NodeStore::kFileName)->substr(0, 100),
            second.contents(NodeStore::kFileName)->substr(0, 100));
  EXPECT_EQ(first_entry(first), "first");
  EXPECT_EQ(first_entry(second), "other");
  EXPECT_EQ(first_entry(first), "first");
}

TEST(Spares, DoNotHideADamagedSchema) {
  SimDisk disk;
  store_one_entry(disk, "x");
  disk.flip(NodeStore::kFileName, disk.contents(NodeStore::kFileName)->find("CREATE TABLE log"), 1);
  const std::string message = first_entry(disk);
  EXPECT_NE(message.find("malformed database schema"), std::string::npos) << message;
}

}  // namespace
}  // namespace storage
