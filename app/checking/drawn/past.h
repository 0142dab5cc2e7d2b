// Searches for a run from empty disks that ends in the drawn logs and terms. README.md
// explains the method.
#pragma once

#include "app/checking/drawn/reign.h"

namespace drawn {

// The election at which the try that came furthest has failed.
struct LostElection {
  raft::Term term;
  std::size_t leader = 0;
  // The nodes that would refuse, each with the length of its log at that time.
  std::vector<Copy> refusers{};
  Places absent{};  // the nodes that never reach this term
};

struct Past {
  std::optional<bool> exists;  // nullopt: not known
  Reigns reigns{};             // if it exists
  LostElection lost{};         // if it does not
};

// REQUIRES: the logs have a good shape (occurrence.cc).
Past find_past(const Drawing& drawing);
// Is quicker, because it does not try to prove a no.
bool finds_a_run(const Drawing& drawing);

}  // namespace drawn
