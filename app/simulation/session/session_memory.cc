// Keeps a long run within a budget of memory.
#include <algorithm>

#include "app/simulation/session/session_state.h"

namespace session {

bool Session::fit_into(std::uint64_t bytes) {
  // A request lasts in the clients' history and in the checks. The number was measured.
  constexpr std::uint64_t kPerRequest = 1200;
  constexpr std::uint64_t kEventsBetweenEstimates = 4096, kLeastShare = 16;
  State& state = *state_;
  const std::uint64_t event = position().events;
  const sim::Cluster* boot = checkpoint(0);
  if (boot == nullptr || in_past()) return true;
  // An estimate takes longer as the run grows, so it is made less often.
  if (event < state.weighed_at ||
      event >= state.weighed_at + std::max(kEventsBetweenEstimates, event / 64)) {
    state.weighed_at = event;
    state.lasting_bytes = cluster().bytes_beyond(*boot) + cluster().request_count() * kPerRequest +
                          milestones().size() * sizeof(Milestone);
  }
  const std::uint64_t least = bytes / kLeastShare;
  const std::uint64_t left = std::max(least, bytes - std::min(bytes, state.lasting_bytes));
  const std::uint64_t for_decisions = std::min(decisions::kRecordBudget, left / 8);
  // Another branch gets its decisions back by a replay, once it is active again.
  for (auto& [branch, finder] : state.finders)
    finder.record().set_budget(
        &finder == &state.finder() ? for_decisions : for_decisions / 8 / state.finders.size());
  state.timeline.set_budget(std::min(kCheckpointBudget, left - for_decisions));
  return state.lasting_bytes + least <= bytes;
}

}  // namespace session
