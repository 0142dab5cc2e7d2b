// The kinds of events at which the user can stop.
#pragma once

#include <bitset>
#include <span>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/time.h"
#include "raft/types.h"

namespace decisions {
struct Decision;
}

namespace step {

struct StopKind {
  std::string_view name;  // for the command line
  const char* text;       // in English: "an append is refused"
  const char* mark;       // in English, with the node as {1}: "{1} refuses"
  bool (*matches)(const decisions::Decision& decision);  // null if no decision shows it
};
inline constexpr std::size_t kStopKinds = 17;
inline constexpr std::size_t kViolationStop = 15, kDifferenceStop = 16;
std::span<const StopKind, kStopKinds> stop_kinds();

// A stop before a line of the scenario, or at its failure.
struct LineStop {
  std::size_t line = 0;  // from 1; 0 for the failure
  sim::Position at;      // where that line begins, or fails
};

struct Stops {
  std::bitset<kStopKinds> kinds;
  raft::NodeId node;              // the kinds count only at this node; 0: at any
  std::vector<LineStop> lines{};  // in the order of the run
};

}  // namespace step
