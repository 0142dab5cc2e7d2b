// The operations on one key, small and in the order of time: what the searches through them need.
#pragma once

#include <cstdint>
#include <vector>

#include "app/checking/checks/fingerprint.h"
#include "app/checking/checks/history.h"

namespace check {

struct KeyOperation {
  std::uint64_t place = 0;  // in the history
  HistoryOp op = HistoryOp::kGet;
  bool done = false;  // it has an answer; otherwise it may take effect at any time, or never
  bool has_output = false;
  bool truth = false;
  std::uint32_t value_bytes = 0;
  Fingerprint value;  // that it writes
  Fingerprint told;   // cas: that it expects; get, append: its answer
};

// A call or a return.
struct KeyMoment {
  std::uint32_t subject = 0;  // position in the operations
  bool is_return = false;
};

class KeyHistory {
 public:
  // `places`: ascending positions in the history. Left out is what no answer can rest on: reads
  // without one, and writes whose outcome nobody knows and whose value nobody has read.
  KeyHistory(const History& history, const std::vector<std::uint64_t>& places);

  const std::vector<KeyOperation>& operations() const { return operations_; }
  // Calls before returns: what has equal times overlaps.
  const std::vector<KeyMoment>& moments() const { return moments_; }
  // A text that says that there is nothing; absent, if none does.
  const Fingerprint& nothing() const { return nothing_; }

 private:
  void leave_out_unread();

  Fingerprint nothing_;
  std::vector<KeyOperation> operations_;
  std::vector<KeyMoment> moments_;
};

}  // namespace check
