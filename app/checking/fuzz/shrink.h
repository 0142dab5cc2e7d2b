// Makes a failing run smaller while it still violates the same property: fewer commands, less time,
// fewer nodes and fewer clients. The result is deterministic.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "app/simulation/checks/violation.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"

namespace fuzz {

struct RunSize {
  std::uint64_t commands = 0;
  sim::Duration length;
  std::uint64_t events = 0;
  std::uint64_t nodes = 0;  // the number of nodes at the start
  bool operator==(const RunSize&) const = default;
};
// Returns a text such as "12 commands, 63.5 ticks, 801 events, 3 nodes".
std::string size_text(const RunSize& size);

struct Shrunk {
  check::Property property = check::Property::kElectionSafety;
  RunSize before, after;
  std::uint64_t runs = 0;  // the number of runs tried
  bool complete = true;    // false: it was stopped early, and a smaller run may exist
  session::Recording recording;
};

// Called after each run with the smallest size so far. Return false to stop.
using ShrinkProgress = std::function<bool(const RunSize& smallest, std::uint64_t runs)>;

// Errors: those of Session::replay(); kInvalidArgument if nothing fails in the recording, or if its
// nodes run a user's own core.
Result<Shrunk> shrink(const session::Recording& recording, const ShrinkProgress& progress = {});

}  // namespace fuzz
