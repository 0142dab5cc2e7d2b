// Whether an island has a majority, for its caption.
#pragma once

#include <cstdint>

#include "app/simulation/analysis/reach.h"

namespace analysis {

enum class IslandVerdict : std::uint8_t {
  kMajority,
  kNoMajority,
  kNotForCentre,  // Strength::centre reaches no majority, but another voter of the island does
  kNotKnown,      // the majority needs a server of a trace that is not known to run
};
// `strength` is that of this island.
IslandVerdict verdict_of(const ClusterView& view, const Nodes& island, const Strength& strength);

}  // namespace analysis
