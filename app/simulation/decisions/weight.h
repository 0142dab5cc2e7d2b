// How much a fact matters to someone who watches. That is a column of the rule that the fact shows.
#pragma once

#include <cstdint>
#include <deque>

#include "app/simulation/cluster/fact.h"

namespace decisions {

// The least comes first. A headline, a tick and a film name the weightiest fact.
enum class Weight : std::uint8_t {
  kNothing,
  kArrival,  // of a message other than a heartbeat. Its effects are facts of their own
  kTerm,
  kApply,
  kRequest,  // a request begins or ends, or a workload repeats one
  kFollows,
  kLoss,  // of a message other than a heartbeat
  kLog,   // a node appends or commits, or declines to do so
  kVote,
  kLeaderCommits,
  kMembers,
  kCompaction,
  kSnapshotSent,
  kAsksAgain,  // a client learns that its entry was replaced
  kRetry,      // a user's client has timed out
  kSnapshotInstalled,
  kOverwrite,
  kTransfer,
  kPreVote,
  kElection,
  kRefusal,  // a node does not carry out a command
  kResigns,  // a leader steps down. A fact alone shows that only if the leader gives up by itself
  kLeader,
  kDiskFault,
  kDifference,  // the user's program breaks a rule of Raft
  kResume,
  kPause,
  kCrash,
  kRestart,
  kHalt,
};
Weight weight_of(const sim::Fact& fact);
// Returns the greatest weight among the facts of an event.
Weight weight_in(const std::deque<sim::Fact>& facts, std::uint64_t event);
constexpr bool is_notable(Weight weight) { return weight > Weight::kArrival; }
inline bool is_notable(const sim::Fact& fact) { return is_notable(weight_of(fact)); }
constexpr bool is_major(Weight weight) { return weight >= Weight::kLeaderCommits; }

}  // namespace decisions
