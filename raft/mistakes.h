// Classic mistakes in Raft, each with a switch (`mistake NAME on` in a scenario). They show what
// goes wrong when a rule is left out. Each mistake is one branch next to the correct code, and all
// are off by default. docs/mistakes.md says what each one breaks. A mistake never triggers an
// assertion: it violates a property, or the node halts with a reason.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace raft {

// The order is that of docs/mistakes.md. It is safe to change, since recordings store the names.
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
};
inline constexpr std::uint64_t kMistakes = 38;

// Returns the name in scenarios and JSON, such as "vote-twice".
std::string_view mistake_name(Mistake mistake);
std::optional<Mistake> mistake_of(std::string_view name);
// Returns one sentence that describes what a node with this mistake does wrong.
std::string_view mistake_rule(Mistake mistake);

class MistakeSet {
 public:
  bool has(Mistake mistake) const { return (bits_ & bit(mistake)) != 0; }
  bool empty() const { return bits_ == 0; }
  void set(Mistake mistake, bool on) { bits_ = on ? bits_ | bit(mistake) : bits_ & ~bit(mistake); }
  // Returns the mistakes that are on, in the order of the documentation.
  std::vector<Mistake> list() const;
  bool operator==(const MistakeSet&) const = default;

 private:
  static constexpr std::uint64_t bit(Mistake mistake) {
    return std::uint64_t{1} << static_cast<std::uint8_t>(mistake);
  }
  std::uint64_t bits_ = 0;
};

}  // namespace raft
