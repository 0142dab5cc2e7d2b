// Classic mistakes in Raft, each with a switch (`mistake NAME on` in a scenario). They show what
// goes wrong when a rule is left out. Each mistake is one branch next to the correct code, and all
// are off by default. docs/reference.md says what each one breaks. A mistake never triggers an
// assertion: it violates a property, or the node halts with a reason.
//
// A bug that we have mended stays as a mistake without a name, because old recordings need it.
//
// In the files that Step shows, each mistake is a statement that begins with `if (wrong(` and has
// no `else`. Step folds it, with its comment "// Mistake…", so the rest must be correct Raft.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace raft {

// The order is safe to change, since recordings store the names.
enum class Mistake : std::uint8_t {
  kCommitOldTermByCount,
  kVoteNotDurable,
  kOwnVoteNotDurable,
  kTermAndVoteInTwoWrites,
  kAnyMessageResetsTimer,
  kAppendAlwaysTruncates,
  kApplyOnAppend,
  kLocalRead,
  kVoteWithoutLogCheck,
  kMatchFromOwnLast,
  kSnapshotReplacesLog,
  kSnapshotKeepsConflict,
  kAckBeforeSync,
  kLeaderCountsUnsynced,
  kCommitByOwnLast,
  kCommitWithoutFloor,
  kStaleVoteCounts,
  kStaleAppendReplyCounts,
  kMatchMayFall,
  kVoteTwice,
  kNoDedupe,
  kTermLostOnRestart,
  kSnapshotSetsTerm,
  kVoteClearedOnStepDown,
  kPreVoteCounts,
  kStableWithoutTerm,
  kPageLimitSkips,
  kReadBeforeOwnCommit,
  kReadContextReused,
  kLeaseFromReply,
  kChangeBeforeOwnCommit,
  kSeveralChangesPending,
  kRollbackToCommit,
  kRotTruncates,
  kSnapshotUnchecked,
  kSyncErrorIgnored,
  kAskBeforeSync,
  kReadBeforeApply,
  kExpiredSessionIsNew,
  kVoteNotStored,
  // --- Retired bugs of the core
  kNewLeaderIgnoresLease,       // it commits while the old leader's lease may still run
  kLeaseOutlivesTransfer,       // an aborted transfer brings the lease back
  kLeaseOneTickLong,            // the lease ignores that nodes tick at different times
  kSnapshotHaltsLeader,         // a follower's snapshot is taken for a second leader's
  kSlowVoteUsesUpTimeout,       // storing a vote does not reset the election timer
  kOlderChangeLooksOpen,        // a start commits no change of members
  kLoneLeaderReadsEarly,        // the only voter reads before it has committed in its term
  kJointOfOneWaits,             // the only voter of a joint configuration asks for confirmation
  kNewMembersConfirmNoRead,     // a change of members does not count the answers again
  kHeartbeatsShareNumber,       // a late reply counts for a later heartbeat
  kLeaseOutlivesSettings,       // promises stay valid when the settings change
  kOldTimeoutStays,             // a new election_tick does not draw a new limit
  kAbortedTransferStaysJoint,   // nothing proposes again to leave the joint configuration
  kDroppedChangeIsPending,      // a dropped change of members blocks the next one
  kRemovedLeaderStops,          // a removed leader that stays in office commits nothing more
  kRemovedLeaderIsUnheard,      // followers refuse such a leader's read index
  kDamageEndsAtLostTerm,        // entries of a lower term never make a damaged log whole
  kCommitIsNotStored,           // a write drops the commit index of an earlier Ready
  kTimeoutIgnoresUnstoredTerm,  // a slow disk lets the term run away
  kOutdatedMemberCampaigns,     // a member that can never win deposes every leader
  kLeaderMissesChange,          // a leader never learns that a change of members is committed
  kLatePreVoteCounts,           // a pre-vote for an earlier term counts for the next one
  kOldRefusalCounts,            // the refusal of an old request counts in a later election
  kOlderEntriesFreeRoom,        // applying older entries lets a leader exceed max_uncommitted_size
  // --- Retired bugs of the server
  kOpenRequestIsRefused,        // a request is refused although it may still take effect
  kFullDiskKeepsRowsAhead,      // rows in memory stay ahead of the applied index
  kUnreadableStateLeads,        // a leader that cannot make a snapshot tries for ever
  kStalledLeaderStays,          // a leader whose disk hangs never steps down
  kIdleLogIsCompacted,          // each compaction causes the next one
  kApplyOvertakesTerm,          // entries are applied before a full disk has the term
  kAnySessionProves,            // a missing session proves that a request had no effect
  kOversizeAppendIsCut,         // an append beyond the limit loses its end
  kLostReadWaits,               // a follower keeps an unanswered read for ever
  kFullDiskKeepsRows,           // a full disk deletes no rows of compacted entries
  kDroppedCompactionIsPending,  // a compaction that an own core drops is not repeated
  kChunkSizesMix,               // chunks of different sizes count for one snapshot
  kRefusedSnapshotStays,        // a snapshot is offered again after its transfer failed
  kSnapshotExpiresEarly,        // a snapshot is dropped between two heartbeats
  kLowestIdGoesFirst,           // waiting transfers do not take turns
  kTransferNumbersRepeat,       // a restarted leader takes an old reply for a new one
  kChunksOverdrawRate,          // large and repeated chunks exceed the rate
  kFailedSnapshotStopsClock,    // the pause after a failed snapshot never ends
  kRemovalHidesTransferEnd,     // the core is not told that a removal has ended a transfer
  kSlowLeaderStepsDown,         // it steps down although the others' disks are slow, too
  kEveryRoundWaits,             // a full or hanging disk queues a round for each heartbeat
  kHaltedServerHeedsDisk,       // a halted server acts on a finished write
  kFullDiskKeepsChunks,         // a full disk deletes no needless chunks
  // --- Retired bugs of the store
  kFullDiskEndsDamage,      // a write without room reads a damaged log again
  kChecksumsComeFromDisk,   // a rotten checksum is passed on
  kFailedRollbackIsNoRoom,  // a disk error is lost if the disk is also full
  kRecoveryIsNotSynced,     // a second crash undoes the rot of a crashed node
  kRotHitsKey,              // rot changes a row's key, and then outlives the row
};
// The first kMistakes have a name. Recordings store names, so each name is a promise for ever.
inline constexpr std::uint64_t kMistakes =
    static_cast<std::uint64_t>(Mistake::kNewLeaderIgnoresLease);
inline constexpr std::uint64_t kMistakesAndBugs =
    static_cast<std::uint64_t>(Mistake::kRotHitsKey) + 1;

// Returns the name in scenarios and JSON, such as "vote-twice". REQUIRES: it has one.
std::string_view mistake_name(Mistake mistake);
std::optional<Mistake> mistake_of(std::string_view name);
// Returns one sentence that describes what a node with this mistake does wrong.
std::string_view mistake_rule(Mistake mistake);
// Return the checks that it violates first, and where the paper or the thesis has its rule.
std::string_view mistake_harm(Mistake mistake);
std::string_view mistake_source(Mistake mistake);

class MistakeSet {
 public:
  bool has(Mistake mistake) const { return (words_[word(mistake)] & bit(mistake)) != 0; }
  bool empty() const { return *this == MistakeSet(); }
  // True if list() is not empty.
  bool has_named() const {
    static_assert(kMistakes < kBits);
    return words_[0] << (kBits - kMistakes) != 0;
  }
  void set(Mistake mistake, bool on) {
    std::uint64_t& bits = words_[word(mistake)];
    bits = on ? bits | bit(mistake) : bits & ~bit(mistake);
  }
  // Returns the mistakes that are on and have a name, in the order of the documentation.
  std::vector<Mistake> list() const;
  bool operator==(const MistakeSet&) const = default;

 private:
  static constexpr unsigned kBits = 64;
  static constexpr unsigned word(Mistake mistake) { return static_cast<unsigned>(mistake) / kBits; }
  static constexpr std::uint64_t bit(Mistake mistake) {
    return std::uint64_t{1} << (static_cast<unsigned>(mistake) % kBits);
  }
  std::array<std::uint64_t, (kMistakesAndBugs + kBits - 1) / kBits> words_{};
};

}  // namespace raft
