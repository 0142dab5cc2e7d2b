// Sums up what is wrong in one event, for the cards and for the student's source.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/explaining/step/own_lines.h"
#include "app/simulation/checks/differences.h"

namespace step {

// Differences in which one node breaks one rule, such as once for each follower.
struct EqualDifferences {
  const check::Difference* first = nullptr;
  std::size_t number = 0;  // it counts these groups in the whole run, from 1
  std::vector<raft::NodeId> other_peers{};
};
struct EventDifferences {
  std::vector<EqualDifferences> here{};
  std::size_t in_run = 0;
};
// `all` is ordered by events, and must outlive the result.
EventDifferences differences_at(const std::vector<check::Difference>& all, std::uint64_t event);

// Returns what the session's latest event is blamed for. `all` has the whole run's differences.
Blame blame_of_latest(const session::Session& session, const std::vector<check::Difference>& all);

}  // namespace step
