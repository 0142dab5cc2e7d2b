// Untidy runs, drawn from a seed. A user sets out to show one or two things, the plots, and makes
// slips before, during and after them. A seed gives the same run with every compiler.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "tests/claims/runs.h"

namespace claims {

struct UntidyRun : Run {
  // The names from the tables in untidy.cc. A slip can spoil a plot, so a name promises no outcome.
  std::vector<std::string_view> plots, slips;
  // The position after each command and each wait of a plot. Look at these first.
  std::vector<sim::Position> moments;
};

// The run has 3 to 7 nodes at first. Consecutive seeds take the plots in turn as their last one.
// `settings` has more lines for the start of the scenario.
// If plays_swarm(), it returns a run of the swarm instead, which has at most 80 ticks.
UntidyRun untidy_run(std::uint64_t seed, std::string_view settings = {});

// A run that the swarm once drew from this seed. It is kept in the folder `swarm`, because a seed
// gives another run when the swarm changes. It has no plots and no slips.
UntidyRun swarm_run(std::uint64_t seed);
// True if the environment has RAFTARIUM_SWARM=1.
bool plays_swarm();

std::vector<std::string_view> untidy_plots();
std::vector<std::string_view> untidy_slips();

}  // namespace claims
