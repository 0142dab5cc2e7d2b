// Spare connections must be right with any page cache that SQLite's manual allows. The two
// functions below replace those of the library.
#include <dlfcn.h>
#include <gtest/gtest.h>
#include <sqlite3.h>

#include <string>

#include "storage/node_store.h"
#include "tests/storage/entries.h"

namespace {

bool& reset_fails() {
  static bool fails = false;
  return fails;
}

}  // namespace

// It only "attempts" to free pages, so it may free none.
extern "C" int sqlite3_db_release_memory(sqlite3* /*connection*/) { return SQLITE_OK; }

extern "C" int sqlite3_file_control(sqlite3* connection, const char* name, int operation,
                                    void* argument) {
  constexpr int kResetCache = 42;  // older headers lack SQLITE_FCNTL_RESET_CACHE
  if (operation == kResetCache && reset_fails()) return SQLITE_NOTFOUND;
  const auto real =
      reinterpret_cast<decltype(&sqlite3_file_control)>(::dlsym(RTLD_NEXT, "sqlite3_file_control"));
  return real(connection, name, operation, argument);
}

namespace storage {
namespace {

void write_entry(SimDisk& disk, const std::string& data) {
  auto store = NodeStore::create(disk, {{{1}}, {}, {}, {}, false}, {});
  ASSERT_TRUE(store);
  expect_ok((*store)->write_log({.hard_state = {}, .entries = {entry(1, 1, data)}}));
  disk.complete_all();
}

std::string read_entry(SimDisk& disk) {
  const auto store = NodeStore::open(disk, {});
  return store ? (*store)->log().at({1})->data : store.error().message;
}

// The two files have the same header, so SQLite takes the pages of one for those of the other.
void expect_disks_apart() {
  SimDisk first;
  SimDisk second;
  write_entry(first, "first");
  write_entry(second, "other");
  EXPECT_EQ(read_entry(first), "first");
  EXPECT_EQ(read_entry(second), "other");
  EXPECT_EQ(read_entry(first), "first");
}

TEST(PageCache, NeedNotReleaseMemory) { expect_disks_apart(); }

TEST(PageCache, NeedNotBeAbleToReset) {
  expect_disks_apart();  // leaves spare connections
  reset_fails() = true;
  expect_disks_apart();
  reset_fails() = false;
}

}  // namespace
}  // namespace storage
