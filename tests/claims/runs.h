// Runs as users make them, drawn from a seed: a few commands of every kind with pauses in between.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/session/recording.h"

namespace claims {

struct Run {
  std::string scenario;  // `raftarium run` plays the same run from this text
  session::Recording recording;
};

Run run_of_seed(std::uint64_t seed);
// Plays the scenario, which may violate properties. Throws std::runtime_error if a line fails.
Run run_of_text(const std::string& scenario);

// Returns the seeds to play: RAFTARIUM_SEEDS of them, or else `usual`, from RAFTARIUM_FIRST_SEED
// on.
std::vector<std::uint64_t> seeds_to_play(std::uint64_t usual);
// From this many runs on, a checker has to reach nine templates in ten.
inline constexpr std::uint64_t kRunsOfNight = 2000;

}  // namespace claims
