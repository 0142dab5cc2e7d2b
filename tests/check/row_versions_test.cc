// The checks' own state machine knows each row as it was after any entry.
#include <gtest/gtest.h>

#include "app/simulation/checks/state_machine.h"
#include "raft/rng.h"

namespace check {
namespace {

TEST(RowVersions, EqualThoseOfAPlainMapAfterEachEntry) {
  raft::Rng rng(1, 1);
  Replay replay;
  std::vector<std::map<std::string, std::string>> after(1);
  for (std::uint64_t index = 1; index <= 600; ++index) {
    auto rows = after.back();
    kv::Command batch{.op = kv::Op::kBatch};
    for (int part = 0; part < 2; ++part) {  // both parts may write the same row
      const std::string key = std::to_string(rng.below(4)), value = std::to_string(rng.below(1000));
      if (rng.chance(1, 4)) {
        batch.ops.push_back({.op = kv::Op::kDelete, .key = key});
        rows.erase(key);
      } else {
        batch.ops.push_back({.op = kv::Op::kPut, .key = key, .value = value});
        rows[key] = value;
      }
    }
    replay.apply({{1}, {index}, raft::EntryType::kNormal, kv::encode(batch)});
    after.push_back(rows);
  }
  for (std::uint64_t index = 0; index < after.size(); ++index) {
    std::map<std::string, std::string> rows;
    for (const char* key : {"0", "1", "2", "3", "never"}) {
      if (const auto value = replay.row(key, {index}).value) rows[key] = *value;
    }
    ASSERT_EQ(rows, after[index]) << index;
    ASSERT_EQ(replay.rows({index}), rows.size());
  }
}

}  // namespace
}  // namespace check
