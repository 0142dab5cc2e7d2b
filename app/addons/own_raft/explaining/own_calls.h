// Finds the calls that an event has made to the user's own program.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "app/explaining/step/rerun.h"
#include "app/simulation/own_core/program.h"

namespace step {

using Calls = std::vector<const own::Step*>;

// It remembers the calls of the events that it has played. Always use it with the same session.
class CallFinder {
 public:
  // Returns the node's calls in the latest event, oldest first; for kNoNode, those of all nodes.
  // Before the first event, these are the calls of `start`. Errors: those of Rerun::go_to().
  Result<Calls> latest(const session::Session& session, raft::NodeId node);

 private:
  Rerun rerun_;
  BranchId branch_;
  std::map<std::uint64_t, Calls> by_event_;
};

// Returns the call that an event is about: a message comes before a tick, and a tick before
// `advance`. Of several alike, it is the last. REQUIRES: `calls` is not empty.
const own::Step& main_call(const Calls& calls);

}  // namespace step
