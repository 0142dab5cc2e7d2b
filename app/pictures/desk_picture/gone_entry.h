// A removed entry, which the table of logs still shows for a while in its place.
#pragma once

#include <cstdint>

#include "raft/message.h"

namespace scene {

struct GoneEntry {
  raft::NodeId node;
  std::uint64_t index = 0;
  raft::Term term;
  raft::EntryPtr entry;    // null: its contents are unknown
  bool crash = false;      // true: lost in a crash before the sync; false: replaced
  bool whole_log = false;  // the crash has destroyed the disk
};

}  // namespace scene
