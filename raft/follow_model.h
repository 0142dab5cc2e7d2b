// Sets a core up for one model of the simulation. The servers, the search and `interact` share
// this.
#pragma once

#include <cstdint>

#include "raft/config.h"
#include "raft/rules.h"

namespace raft {

inline void follow_model(std::uint64_t rules, Config& config) {
  config.rules = rules;
  // For these three settings, model version 5 behaves like etcd, including etcd's weaknesses.
  config.requests_after_sync = rule::kVoteRequestsWaitForDisk.in(rules);
  config.any_term_resets_timer = !rule::kHigherTermKeepsTimer.in(rules);
  config.narrow_on_refusal = rule::kRefusalNarrowsWindow.in(rules);
}

}  // namespace raft
