// Finds facts by their ids, among the latest facts of a run, and reads their reasons.
#pragma once

#include <cstdint>
#include <deque>
#include "app/simulation/cluster/fact.h"

namespace analysis {

using sim::Fact;
using sim::FactKind;

// Returns null if the fact is not among them.
const Fact* find_fact(const std::deque<Fact>& facts, std::uint64_t id);
// Returns the first fact with a higher id.
std::deque<Fact>::const_iterator fact_after(const std::deque<Fact>& facts, std::uint64_t id);
// Follows the chain of causes from the fact with this id back to the arrival of a message. Returns
// null if it finds none.
const Fact* arrival_before(const std::deque<Fact>& facts, std::uint64_t id);

// True if a change of role is that of a leader which gives up by itself.
inline bool resigns(const Fact& fact) {
  return fact.core.reason == raft::Reason::kDiskStalled ||
         fact.core.reason == raft::Reason::kQuorumLost;
}
// True if a leader has this reason to refuse a change of members.
inline bool refuses_change(raft::Reason reason) {
  return reason == raft::Reason::kPendingConfChange || reason == raft::Reason::kStillJoint ||
         reason == raft::Reason::kNotJoint;
}

}  // namespace analysis
