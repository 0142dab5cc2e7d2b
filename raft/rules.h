// What each model has changed (docs/formats.md). A recorded run keeps the model that it started
// with, in Config::rules, so the code keeps the old behaviour beside each of these.
#pragma once

#include <cstdint>

namespace raft::rule {

struct Since {
  std::uint64_t model;
  constexpr bool in(std::uint64_t rules) const { return rules >= model; }
};

// --- The core
inline constexpr Since kVoteRequestsWaitForDisk{6};
inline constexpr Since kHigherTermKeepsTimer{6};
inline constexpr Since kRefusalNarrowsWindow{6};
inline constexpr Since kNewLeaderWaitsForLease{6};
inline constexpr Since kTransferEndsLease{6};
inline constexpr Since kLeaseEndsOneTickEarly{6};
inline constexpr Since kLeaderIgnoresSnapshot{6};
inline constexpr Since kStoredVoteResetsTimer{7};
inline constexpr Since kOlderChangeCountsAsCommitted{8};
inline constexpr Since kVotesCarryCommit{8};
inline constexpr Since kStuckMemberAnswersLeader{8};
inline constexpr Since kLoneLeaderReadsAfterOwnCommit{8};
inline constexpr Since kNewMembersConfirmReads{8};
inline constexpr Since kEachHeartbeatHasOwnNumber{8};
inline constexpr Since kLeaseNeedsSteadySettings{8};
inline constexpr Since kNewElectionTickDrawsLimit{8};
inline constexpr Since kAbortedTransferLeavesJoint{8};
inline constexpr Since kDroppedChangeIsNotPending{8};
inline constexpr Since kRemovedLeaderGoesOn{8};

// --- The core and the store
inline constexpr Since kDamageEndsAtLostIndex{8};
inline constexpr Since kFullDiskKeepsDamage{8};
inline constexpr Since kChecksumsComeFromMemory{8};

// --- The server
inline constexpr Since kOnlyHopelessRequestsAreRefused{6};
inline constexpr Since kFullDiskUndoesApply{6};
inline constexpr Since kUnreadableStateHalts{6};
inline constexpr Since kStalledLeaderStepsDown{7};
inline constexpr Since kIdleLogIsNotCompacted{7};
inline constexpr Since kEveryWriteStoresCommit{8};
inline constexpr Since kApplyWaitsForTerm{8};
inline constexpr Since kOnlyOlderSessionProves{8};
inline constexpr Since kOversizeAppendIsRefused{8};
inline constexpr Since kLostReadExpires{8};
inline constexpr Since kFullDiskDeletesRows{8};
inline constexpr Since kWholeSnapshotIdCounts{8};
inline constexpr Since kRefusedSnapshotIsReplaced{8};
inline constexpr Since kSnapshotOutlastsHeartbeats{8};
inline constexpr Since kTransfersTakeTurns{8};
inline constexpr Since kTransferNumberHasTerm{8};
inline constexpr Since kEveryChunkIsPaid{8};
inline constexpr Since kFailedSnapshotIsTriedAgain{8};
inline constexpr Since kRemovalEndsTransfer{8};
inline constexpr Since kDroppedCompactionIsRepeated{8};

// --- The simulation
inline constexpr Since kCopiesOfRequestsAreDropped{6};
inline constexpr Since kRefusalAfterTimeoutIsUnknown{6};
inline constexpr Since kRefusedCampaignIsNoError{6};
inline constexpr Since kOwnCoreHasDisk{7};
inline constexpr Since kCopiesOfDoneRequestsAreDropped{8};
inline constexpr Since kNewNodeStartsAsTheFirstDid{8};
inline constexpr Since kAbsentNodeIsSilent{8};
inline constexpr Since kClientsAvoidHiddenEntries{8};
inline constexpr Since kRotStaysRotten{8};
inline constexpr Since kHaltedNodeIgnoresItsDisk{8};
inline constexpr Since kOwnCoreKeepsItsPast{8};
inline constexpr Since kInvariantsAreChecked{8};

}  // namespace raft::rule
