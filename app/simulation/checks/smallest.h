// Finds the smallest part of a history that cannot be ordered, so that a person has little to read.
#pragma once

#include <vector>

#include "app/simulation/checks/linearizability.h"

namespace check {

// Returns the ascending positions of some operations, all on the same key as the unexplained one.
// No order explains these operations, and every value that they read has its write among them.
// Removing one of them would break one of these two conditions. Returns nothing if the report found
// no violation, or if the key has too many operations.
std::vector<std::size_t> smallest_unordered(const History& history,
                                            const LinearizabilityReport& report);

}  // namespace check
