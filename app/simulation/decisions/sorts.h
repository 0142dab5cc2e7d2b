// Tells decisions apart by what they write. So these also know own cores and traces.
#pragma once

#include <algorithm>

#include "app/simulation/decisions/decision.h"

namespace decisions {

inline bool has_written(const Decision& decision, Kinds any) {
  return std::any_of(decision.writes.begin(), decision.writes.end(),
                     [any](const Write& write) { return any.has_any(write.value.kind); });
}
inline bool takes_role(const Decision& decision, raft::Role role) {
  const Write* write = decision.write_of(ValueKind::kRole);
  return write != nullptr && write->now == static_cast<std::uint64_t>(role) &&
         !has_written(decision, ValueKind::kRunning);
}

inline bool is_victory(const Decision& decision) {
  return takes_role(decision, raft::Role::kLeader);
}
inline bool is_candidacy(const Decision& decision) {
  return takes_role(decision, raft::Role::kCandidate) ||
         takes_role(decision, raft::Role::kPreCandidate);
}
inline bool is_resignation(const Decision& decision) {
  return decision.seen.role == raft::Role::kLeader && takes_role(decision, raft::Role::kFollower);
}
inline bool is_append(const Decision& decision) {
  return has_written(decision, ValueKind::kLog) && !decision.entries.empty();
}
inline bool is_install(const Decision& decision) {
  return has_written(decision, ValueKind::kLog) && has_written(decision, ValueKind::kFirst);
}
// True if a running node removes entries that conflict with its leader's.
inline bool is_removal(const Decision& decision) {
  return has_written(decision, ValueKind::kLog) && decision.rank() == Rank::kTurn &&
         !has_written(decision, kinds(ValueKind::kFirst, ValueKind::kRunning));
}
inline bool ends_request(const Decision& decision) {
  return has_written(decision, ValueKind::kAnswer);
}
// Returns null unless the decision is a command of this kind.
template <class Kind>
const Kind* command_of(const Decision& decision) {
  return std::get_if<Kind>(decision.command.get());
}

}  // namespace decisions
