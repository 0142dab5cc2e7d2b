// What the tests of a store write into it, and how they ask whether it took it.
#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "raft/message.h"
#include "raft/result.h"

namespace storage {

inline raft::EntryPtr entry(std::uint64_t index, std::uint64_t term, std::string data = "x") {
  return std::make_shared<const raft::Entry>(
      raft::Entry{{term}, {index}, raft::EntryType::kNormal, std::move(data)});
}

inline void expect_ok(const Status& status) { EXPECT_TRUE(status) << status.error().message; }

}  // namespace storage
