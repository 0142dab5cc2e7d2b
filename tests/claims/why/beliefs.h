// Conditions that a user might expect of a run. Most of them are false.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "raft/rng.h"

namespace claims {

// Returns conditions of every kind, and some about each of the latest requests.
std::vector<std::string> beliefs_about(const sim::ClusterView& view, raft::Rng& dice,
                                       std::size_t most_requests = SIZE_MAX);

}  // namespace claims
