// The operations on one key, in a compact form for the linearizability searches. Their calls and
// returns are sorted by time.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/checks/fingerprint.h"
#include "app/simulation/checks/history.h"

namespace check {

struct KeyOperation {
  std::uint64_t place = 0;  // position in History::operations
  HistoryOp op = HistoryOp::kGet;
  // True if the operation has an answer. Without one, it may take effect at any time, or never.
  bool done = false;
  bool has_output = false;
  bool truth = false;
  std::uint32_t value_bytes = 0;
  Fingerprint value;  // the value that it writes
  Fingerprint seen;   // cas: the expected value; get, append: the answer
};

// The call or the return of an operation.
struct KeyMoment {
  std::uint32_t subject = 0;  // position in KeyHistory::operations
  bool is_return = false;
};

struct KeyHistory {
  std::vector<KeyOperation> operations;
  // Sorted by time. At equal times calls come before returns, so those operations overlap.
  std::vector<KeyMoment> moments;
  Fingerprint nothing;  // the hash of History::absent; empty if that is not set
};

// Builds one key's history from the operations at the ascending positions `places`. Leaves out the
// operations that no answer can depend on: unanswered reads, and writes with an unknown outcome
// whose value was never read.
KeyHistory key_history(const History& history, const std::vector<std::uint64_t>& places);

}  // namespace check
