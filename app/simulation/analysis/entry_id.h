// The name of a log entry.
#pragma once

#include "raft/types.h"

namespace analysis {

struct EntryId {
  raft::Index index;
  raft::Term term;  // 0: not known
  bool operator==(const EntryId&) const = default;
};

}  // namespace analysis
