#include "app/checking/explore/defence.h"

#include <algorithm>
#include <array>

namespace explore {
namespace {

constexpr std::array<std::string_view, 6> kNames = {"older-log",       "second-vote",
                                                    "old-term-commit", "older-term",
                                                    "pending-change",  "previous-entry"};

}  // namespace

std::optional<Defence> defence_of(std::string_view name) {
  const auto found = std::find(kNames.begin(), kNames.end(), name);
  if (found == kNames.end()) return std::nullopt;
  return static_cast<Defence>(found - kNames.begin());
}

std::span<const std::string_view> defence_names() { return kNames; }

std::optional<Defence> defence_in(const raft::Event& event) {
  using raft::EventKind;
  using raft::Reason;
  if (event.kind == EventKind::kVoteRefused) {
    if (event.reason == Reason::kLogOlder) return Defence::kOlderLog;
    if (event.reason == Reason::kAlreadyVoted) return Defence::kSecondVote;
  }
  if (event.kind == EventKind::kCommitHeld && event.reason == Reason::kOldTermNotCounted) {
    return Defence::kOldTermCommit;
  }
  if (event.reason == Reason::kTermOlder) return Defence::kOlderTerm;
  if (event.kind == EventKind::kProposalDropped && event.reason == Reason::kPendingConfChange) {
    return Defence::kPendingChange;
  }
  if (event.kind == EventKind::kAppendRefused) return Defence::kPreviousEntry;
  return std::nullopt;
}

}  // namespace explore
