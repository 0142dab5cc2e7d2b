// Which events and messages have changed something, and how much that matters.
#pragma once

#include <cstdint>
#include <set>
#include "app/simulation/analysis/facts.h"

namespace analysis {

// What a fact changes, the least first. This is the one order in which events matter: a headline, a
// tick and a film name the greatest change, and `run` prints the major ones.
enum class Change : std::uint8_t {
  kNothing,
  kArrival,  // of a message other than a heartbeat. Its effects are facts of their own
  kTerm,
  kApply,
  kRequest,  // a request begins or ends, or a workload repeats one
  kFollows,  // a node becomes a follower
  kLoss,     // of a message other than a heartbeat
  kLog,      // a node appends or commits, or declines to do so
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
Change change_of(const Fact& fact);
// Returns the greatest change of an event. A message has changed something if the event of its
// arrival is notable.
Change change_in(const std::deque<Fact>& facts, std::uint64_t event);
constexpr bool is_notable(Change change) { return change > Change::kArrival; }
constexpr bool is_major(Change change) { return change >= Change::kLeaderCommits; }

// True if the fact reports that a user's command was not carried out.
bool is_refusal(const Fact& fact);
// True if a leader has this reason to refuse a change of members.
bool refuses_change(raft::Reason reason);

// What a command is meant to do.
enum class Intent : std::uint8_t { kOther, kRead, kWrite, kCut, kRepair };
Intent intent_of(const sim::Command& command);

// Finds the turning points of a run. All nodes repeat some changes, and only the first is news.
struct Turns {
  // Takes each fact in order. Returns its change if that is a turning point, or else kNothing. Here
  // kFollows means that a leader steps down, and kLeaderCommits is the first commit of a term.
  Change see(const Fact& fact);

  raft::Term highest_term;
  raft::Term committed_term;  // the latest term in which a leader has committed
  raft::Index compacted, members_changed;
  bool differs = false;            // later differences mostly follow from the first
  std::set<raft::NodeId> leaders;  // those that have not stepped down, crashed or halted
};

}  // namespace analysis
