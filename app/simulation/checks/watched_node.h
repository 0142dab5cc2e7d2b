// What the rules of rule_watch.h know about one node, and the list to which they add differences.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/model.h"

namespace check {

// Checkpoints share the differences.
using Differences = std::vector<std::shared_ptr<const Difference>>;

struct WatchedNode {
  NodeId id;
  Term term;
  Role role = Role::kFollower;
  bool leads = false;
  Index commit, applied;
  Index stored;                   // its log is durable up to here
  std::optional<Index> own_from;  // its first entry of `term`
  Index last_change;              // its last entry that changes the members
  std::optional<raft::ConfState> members;
  // The time in which it could act, by its own clock. Pauses and writes to the disk do not count.
  sim::Duration ran;
  sim::Duration timeout = sim::ticks(10);  // its shortest election timeout; a guess for a trace
  std::uint64_t heartbeats = 0;            // the most that it has sent to one node
  std::uint64_t heartbeat_tick = 0;        // the ticks between its heartbeats; 0 for a trace
  bool clock_fault = false;
};

}  // namespace check
