// Does the work of check_linearizability() a little at a time, with the same result.
#pragma once

#include <cstdint>
#include <memory>

#include "app/simulation/checks/linearizability.h"

namespace check {

class LinearizabilityCheck {
 public:
  // `history` must outlive the check.
  explicit LinearizabilityCheck(const History& history,
                                std::uint64_t max_steps = kLinearizabilitySteps);
  ~LinearizabilityCheck();

  // Does a few thousand steps. Returns true once report() is final; do not call it again then.
  bool go_on();
  const LinearizabilityReport& report() const;

 private:
  struct Rounds;
  std::unique_ptr<Rounds> rounds_;
};

}  // namespace check
