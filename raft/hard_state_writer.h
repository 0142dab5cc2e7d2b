// Decides which hard state a write stores, for callers that skip a write if only the commit index
// has changed. Such a hard state is delayed until the next write (raw_node.h).
#pragma once

#include <optional>
#include <utility>

#include "raft/mistakes.h"
#include "raft/raw_node.h"

namespace raft {

inline bool needs_write(const Ready& ready) { return ready.must_sync || ready.snapshot != nullptr; }

class HardStateWriter {
 public:
  // Call this for every Ready. Returns the hard state that the Ready's write must store, if any.
  std::optional<HardState> to_store(const Ready& ready, const MistakeSet& mistakes = {}) {
    if (ready.hard_state || mistakes.has(Mistake::kCommitIsNotStored)) delayed_ = ready.hard_state;
    if (!needs_write(ready)) return std::nullopt;
    return std::exchange(delayed_, std::nullopt);
  }

 private:
  std::optional<HardState> delayed_;
};

}  // namespace raft
