// Plays a tidy run of tests/story/points as a teacher would click it: with another seed, at other
// nodes, and with slips between its commands. A seed gives the same run with every compiler.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "tests/claims/record.h"
#include "tests/claims/runs.h"

namespace claims {

struct SlippedRun : Run {
  std::set<std::string_view> slips{};
  // Names the slip of each command that the tidy run lacks. The key counts the events before it.
  std::map<Event, std::string_view> slip_at{};
  std::uint64_t nodes = 0;  // at the boot
  std::uint64_t turn = 0;   // n1 of the tidy run is so many nodes further on

  // Returns the node that has the part of this node of the tidy run.
  NodeId node_for(NodeId tidy) const;
};

// `name` is that of the file, without its ending.
Run tidy_run(std::string_view name);
// A slip can spoil the outcome of the tidy run, and so can the seed.
SlippedRun slipped_run(std::string_view name, std::uint64_t seed);
std::vector<std::string_view> slip_names();

}  // namespace claims
