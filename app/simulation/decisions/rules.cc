#include "app/simulation/decisions/rules.h"

#include <array>

namespace decisions {

std::string_view outcome_name(Outcome outcome) {
  constexpr std::array<std::string_view, 7> kNames = {"goes-on", "waits", "ignores", "refuses",
                                                      "accepts", "acts",  "halts"};
  return kNames.at(static_cast<std::size_t>(outcome));
}

std::string_view rank_name(Rank rank) {
  constexpr std::array<std::string_view, 7> kNames = {"none", "routine", "step", "setback",
                                                      "turn", "refusal", "fault"};
  return kNames.at(static_cast<std::size_t>(rank));
}

std::span<const RuleInfo> rule_table() {
  static const std::vector<RuleInfo> kBoth = [] {
    std::vector<RuleInfo> both(core_rules().begin(), core_rules().end());
    both.insert(both.end(), server_rules().begin(), server_rules().end());
    return both;
  }();
  return kBoth;
}

const RuleInfo& info_of(AnyRule rule, raft::Dialect dialect) {
  static const std::array kTables = {core_rules(), server_rules(), world_rules()};
  const auto place = std::visit([](auto one) { return static_cast<std::size_t>(one); }, rule);
  if (dialect == raft::Dialect::kEtcd || std::holds_alternative<WorldRule>(rule))
    return kTables.at(rule.index())[place];
  return figure_2_rules()[place +
                          (std::holds_alternative<kv::Rule>(rule) ? kTables.front().size() : 0)];
}

const Effect& usual_source(ValueKind kind, raft::Dialect dialect) {
  for (const auto table :
       {dialect == raft::Dialect::kEtcd ? rule_table() : figure_2_rules(), world_rules()}) {
    for (const RuleInfo& row : table) {
      if (row.yes.usual_source_of.has_any(kind)) return row.yes;
    }
  }
  static const Effect kNone;
  return kNone;
}

bool is_reported(AnyRule rule) {
  const WorldRule* of_world = std::get_if<WorldRule>(&rule);
  return of_world == nullptr || *of_world < WorldRule::kShowsDifference;
}

std::string rule_name(AnyRule rule) {
  if (!is_reported(rule)) return "not-reported";
  std::string name;
  for (const char letter : info_of(rule).name.substr(1)) {
    const bool is_capital = letter >= 'A' && letter <= 'Z';
    if (is_capital && !name.empty()) name += '-';
    name += is_capital ? static_cast<char>(letter - 'A' + 'a') : letter;
  }
  return name;
}

std::optional<AnyRule> rule_broken_by(raft::Mistake mistake) {
  using raft::Mistake;
  using raft::Rule;
  // clang-format off
  switch (mistake) {
    case Mistake::kAnyMessageResetsTimer:  return Rule::kAnyMessageResetsTimer;
    case Mistake::kStaleVoteCounts:
    case Mistake::kStaleAppendReplyCounts: return Rule::kOlderTerm;
    case Mistake::kOwnVoteNotDurable:
    case Mistake::kAskBeforeSync:          return Rule::kStartsElection;
    case Mistake::kVoteTwice:              return Rule::kVoteTaken;
    case Mistake::kVoteWithoutLogCheck:    return Rule::kLogOlder;
    case Mistake::kVoteNotStored:
    case Mistake::kVoteNotDurable:         return Rule::kGrantsVote;
    case Mistake::kPreVoteCounts:          return Rule::kNoLongerCandidate;
    case Mistake::kVoteClearedOnStepDown:  return Rule::kCandidateYields;
    case Mistake::kChangeBeforeOwnCommit:  return Rule::kTakesOffice;
    case Mistake::kAppendAlwaysTruncates:
    case Mistake::kRollbackToCommit:       return Rule::kConflict;
    case Mistake::kApplyOnAppend:
    case Mistake::kCommitByOwnLast:
    case Mistake::kCommitWithoutFloor:     return Rule::kLeaderCommit;
    case Mistake::kAckBeforeSync:          return Rule::kAcknowledges;
    case Mistake::kSnapshotReplacesLog:    return Rule::kSnapshotInLog;
    case Mistake::kSnapshotKeepsConflict:
    case Mistake::kSnapshotSetsTerm:       return Rule::kInstallsSnapshot;
    case Mistake::kLeaderCountsUnsynced:   return Rule::kAppendsOwn;
    case Mistake::kMatchFromOwnLast:
    case Mistake::kMatchMayFall:           return Rule::kMatchRises;
    case Mistake::kCommitOldTermByCount:   return Rule::kOwnTerm;
    case Mistake::kSeveralChangesPending:  return Rule::kChangePending;
    case Mistake::kReadBeforeOwnCommit:    return Rule::kNoCommitInTerm;
    case Mistake::kLeaseFromReply:         return Rule::kLeaseHolds;
    case Mistake::kReadContextReused:      return Rule::kConfirmsRead;
    case Mistake::kStableWithoutTerm:      return Rule::kWriteOfOlderTerm;
    case Mistake::kPageLimitSkips:         return Rule::kSkipsCommitted;
    case Mistake::kTermLostOnRestart:
    case Mistake::kRotTruncates:           return kv::Rule::kStarts;
    case Mistake::kReadBeforeApply:        return kv::Rule::kReadIndexApplied;
    case Mistake::kLocalRead:              return kv::Rule::kReadsLocally;
    case Mistake::kTermAndVoteInTwoWrites: return kv::Rule::kWrites;
    case Mistake::kSyncErrorIgnored:       return kv::Rule::kDiskFails;
    case Mistake::kExpiredSessionIsNew:    return kv::Rule::kSessionMayHaveExpired;
    case Mistake::kNoDedupe:               return kv::Rule::kRepeatedRequest;
    case Mistake::kSnapshotUnchecked:      return kv::Rule::kMakesSnapshot;
    default:                               return std::nullopt;  // a retired bug
  }
  // clang-format on
}

}  // namespace decisions
