// The core can report each rule that it checks, at the moment when it checks it. Raftarium makes
// its record of decisions from these reports, and Step shows them (docs/step.md).
#pragma once

#include <cstdint>

#include "raft/message.h"

namespace raft {

// A rule is a question, such as "is the previous entry missing?", or a deed, whose answer is always
// yes. Each name occurs exactly once in the core's code, on the line that checks the rule.
enum class Rule : std::uint8_t {
  // --- Any message
  kImpossibleMessage,
  kAnyMessageResetsTimer,
  kLeaderRecentlyHeard,
  kTermNotStarted,
  kHigherTerm,
  kOlderTerm,
  kAnswersOlderTerm,
  kIgnoresOlderTerm,
  // --- Timers
  kElectionTimeout,
  kTimeoutWithoutRight,
  kTermNotStored,
  kLacksCommitted,
  kQuorumLost,
  kTransferTimeout,
  kHeartbeatDue,
  // --- Elections
  kLeadsAlready,
  kMayNotLead,
  kChangeUnapplied,
  kStartsPreVote,
  kStartsElection,
  kVoteTaken,
  kLogOlder,
  kGrantsVote,
  kNoLongerCandidate,
  kOtherElection,
  kMajorityGranted,
  kMajorityRefused,
  kTakesOffice,
  kGivesUpElection,
  kDiskEndsOffice,
  // --- A follower
  kLeadsItself,
  kCandidateYields,
  kNotesLeader,
  kBelowCommit,
  kPreviousDiffers,
  kConflict,
  kNewEntries,
  kLeaderCommit,
  kAcknowledges,
  kCommitBeyondLog,
  kAnswersHeartbeat,
  kSnapshotOld,
  kSnapshotForOthers,
  kSnapshotInLog,
  kInstallsSnapshot,
  // --- A leader
  kNoLongerMember,
  kTransferRuns,
  kTooMuchUncommitted,
  kAppendsOwn,
  kNoLeaderToForwardTo,
  kForwardingOff,
  kForwardsProposal,
  kNoLongerLeader,
  kMatchRises,
  kEntriesLost,
  kRefusalOutdated,
  kLowersNext,
  kFollowerLags,
  kOnMajority,
  kFormerLease,
  kOwnTerm,
  kNeedsSnapshot,
  kSnapshotNotMade,
  // --- Members
  kChangePending,
  kStillJoint,
  kNotJoint,
  kSwitchesMembers,
  kLeaderRemoved,
  kLeavesJoint,
  kLearnsOfChange,
  kLearnsFromFollower,
  // --- Transfers
  kForwardsTransfer,
  kTransferWithoutLeader,
  kTargetNoVoter,
  kTransferDuringLease,
  kTargetUnchanged,
  kTargetIsLeader,
  kStartsTransfer,
  kTargetCaughtUp,
  kTargetHasCaughtUp,
  kTimeoutNow,
  kLeaseReadsForbidForgetting,
  kForgetsLeader,
  // --- Reads
  kReadIndexArrives,
  kForwardsRead,
  kReadWithoutLeader,
  kOnlyVoter,
  kNoCommitInTerm,
  kLeaseHolds,
  kAsksForConfirmation,
  kConfirmsRead,
  // --- The disk
  kWriteOfOlderTerm,
  kStable,
  kSkipsCommitted,
};

// What a rule is about, apart from the core's own state: a message, or an index, a node or a count.
struct Subject {
  Subject() = default;
  Subject(const Message& about) : message(&about) {}  // NOLINT: meant to convert
  Subject(Index index) : number(index.value) {}       // NOLINT: likewise
  Subject(NodeId node) : number(node.value) {}        // NOLINT: likewise
  Subject(std::uint64_t count) : number(count) {}     // NOLINT: likewise

  const Message* message = nullptr;
  std::uint64_t number = 0;
};

class Raft;

// The references are valid only during the call to the watcher.
struct RuleCheck {  // NOLINT(*-member-init): always built with all its fields
  Rule rule;
  bool answer;
  Subject subject;
  const Raft& core;  // as it is before the rule takes effect
};

// A watcher must not call back into the core, except to read it.
class RuleWatcher {
 public:
  virtual ~RuleWatcher() = default;
  virtual void checked(const RuleCheck& check) = 0;
};

}  // namespace raft
