// Decides which hard state a write stores, for callers that skip a write if only the commit index
// has changed. Such a hard state is delayed until the next write (raw_node.h).
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "raft/raw_node.h"
#include "raft/rules.h"

namespace raft {

inline bool needs_write(const Ready& ready) { return ready.must_sync || ready.snapshot != nullptr; }

class HardStateWriter {
 public:
  // Call this for every Ready. Returns the hard state that the Ready's write must store, if any.
  std::optional<HardState> to_store(const Ready& ready, std::uint64_t rules) {
    if (ready.hard_state || !rule::kEveryWriteStoresCommit.in(rules)) delayed_ = ready.hard_state;
    if (!needs_write(ready)) return std::nullopt;
    return std::exchange(delayed_, std::nullopt);
  }

 private:
  std::optional<HardState> delayed_;
};

}  // namespace raft
