// The runs of these tests. RAFTARIUM_SEEDS and RAFTARIUM_FIRST_SEED choose other seeds.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <string>

#include "app/checking/fuzz/campaign.h"
#include "app/simulation/decisions/record.h"
#include "app/simulation/scenario/parser.h"
#include "tests/claims/runs.h"

namespace decisions {

inline constexpr std::uint64_t kSwarmTicks = 150;
inline constexpr Span kWholeRun{0, UINT64_MAX};

// A campaign records no decisions.
inline fuzz::Played swarm_of(std::uint64_t seed, std::uint64_t ticks = kSwarmTicks) {
  return fuzz::play({seed, ticks, fuzz::Profile::kSwarm, std::nullopt});
}

inline void for_each_seed(std::uint64_t usual, const std::function<void(std::uint64_t)>& test) {
  for (const std::uint64_t seed : claims::seeds_to_play(usual)) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    test(seed);
  }
}

inline testing::AssertionResult play_line(session::Session& session, const std::string& line) {
  const Status done = session.execute(*scenario::parse_statement(line));
  return done ? testing::AssertionSuccess() : testing::AssertionFailure() << done.error().message;
}

// Returns a cluster with the size and the options that the swarm draws, but without its faults and
// clients. It has converged. Some options rule that out, and then there is no cluster.
inline std::optional<session::Session> calm_cluster(std::uint64_t seed) {
  session::Session calm = *session::Session::start(swarm_of(seed, 1).session.recording().config);
  if (!play_line(calm, "until leader any and converged within 200")) return std::nullopt;
  return calm;
}

}  // namespace decisions
