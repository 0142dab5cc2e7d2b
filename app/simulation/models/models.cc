#include "app/simulation/models/models.h"

#include <array>

namespace sim {
namespace {

using raft::Mistake;

struct RetiredBug {
  Mistake bug;
  Since mended;
};

constexpr auto kRetiredBugs = std::to_array<RetiredBug>({
    {Mistake::kNewLeaderIgnoresLease, {6}},
    {Mistake::kLeaseOutlivesTransfer, {6}},
    {Mistake::kLeaseOneTickLong, {6}},
    {Mistake::kSnapshotHaltsLeader, {6}},
    {Mistake::kOpenRequestIsRefused, {6}},
    {Mistake::kFullDiskKeepsRowsAhead, {6}},
    {Mistake::kUnreadableStateLeads, {6}},
    {Mistake::kSlowVoteUsesUpTimeout, {7}},
    {Mistake::kStalledLeaderStays, {7}},
    {Mistake::kIdleLogIsCompacted, {7}},
    {Mistake::kOlderChangeLooksOpen, {8}},
    {Mistake::kLoneLeaderReadsEarly, {8}},
    {Mistake::kJointOfOneWaits, {8}},
    {Mistake::kNewMembersConfirmNoRead, {8}},
    {Mistake::kHeartbeatsShareNumber, {8}},
    {Mistake::kLeaseOutlivesSettings, {8}},
    {Mistake::kOldTimeoutStays, {8}},
    {Mistake::kAbortedTransferStaysJoint, {8}},
    {Mistake::kDroppedChangeIsPending, {8}},
    {Mistake::kRemovedLeaderStops, {8}},
    {Mistake::kRemovedLeaderIsUnheard, {8}},
    {Mistake::kDamageEndsAtLostTerm, {8}},
    {Mistake::kCommitIsNotStored, {8}},
    {Mistake::kApplyOvertakesTerm, {8}},
    {Mistake::kAnySessionProves, {8}},
    {Mistake::kOversizeAppendIsCut, {8}},
    {Mistake::kLostReadWaits, {8}},
    {Mistake::kFullDiskKeepsRows, {8}},
    {Mistake::kDroppedCompactionIsPending, {8}},
    {Mistake::kChunkSizesMix, {8}},
    {Mistake::kRefusedSnapshotStays, {8}},
    {Mistake::kSnapshotExpiresEarly, {8}},
    {Mistake::kLowestIdGoesFirst, {8}},
    {Mistake::kTransferNumbersRepeat, {8}},
    {Mistake::kChunksOverdrawRate, {8}},
    {Mistake::kFailedSnapshotStopsClock, {8}},
    {Mistake::kRemovalHidesTransferEnd, {8}},
    {Mistake::kFullDiskEndsDamage, {8}},
    {Mistake::kChecksumsComeFromDisk, {8}},
    {Mistake::kExpiredSessionIsNew, {9}},
    {Mistake::kTimeoutIgnoresUnstoredTerm, {9}},
    {Mistake::kOutdatedMemberCampaigns, {9}},
    {Mistake::kLeaderMissesChange, {9}},
    {Mistake::kLatePreVoteCounts, {9}},
    {Mistake::kOldRefusalCounts, {9}},
    {Mistake::kOlderEntriesFreeRoom, {9}},
    {Mistake::kSlowLeaderStepsDown, {9}},
    {Mistake::kEveryRoundWaits, {9}},
    {Mistake::kHaltedServerHeedsDisk, {9}},
    {Mistake::kFullDiskKeepsChunks, {9}},
    {Mistake::kFailedRollbackIsNoRoom, {9}},
    {Mistake::kRecoveryIsNotSynced, {9}},
    {Mistake::kRotHitsKey, {9}},
});

// Before these models, the core had etcd's rule for the setting, with its weakness.
constexpr Since kSettingsForDisksAndTimers{6}, kSettingsForOutdatedMembers{8};

}  // namespace

raft::MistakeSet with_bugs_of(std::uint64_t model, raft::MistakeSet mistakes) {
  for (const auto& [bug, mended] : kRetiredBugs) {
    if (!mended.in(model)) mistakes.set(bug, true);
  }
  return mistakes;
}

void follow_model(std::uint64_t model, raft::Config& config) {
  config.mistakes = with_bugs_of(model, config.mistakes);
  if (!kSettingsForDisksAndTimers.in(model)) {
    config.requests_after_sync = config.narrow_on_refusal = false;
    config.any_term_resets_timer = true;
  }
  if (!kSettingsForOutdatedMembers.in(model))
    config.votes_carry_commit = config.answer_leader_when_stuck = false;
  if (!since::kCoresLearnOthersSettings.in(model))
    config.peer_checks_quorum = config.peer_breaks_lease = false;
}

}  // namespace sim
