// Runs as users make them, drawn from a seed: a few commands of every kind with pauses in between.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/session/recording.h"

namespace claims {

struct Run {
  std::string scenario;  // `raftarium run` plays the same run from this text
  session::Recording recording;
};

// `core` is the command of an own core, or empty for the built-in one.
Run run_of_seed(std::uint64_t seed, const std::string& core = "");
// Plays the scenario, which may violate properties. Throws std::runtime_error if a line fails.
Run run_of_text(const std::string& scenario, const std::string& core = "");
// Returns the command of raft.py with one of the changes in tests/addons/own_raft/cores/planted.py.
std::string planted_core(const std::string& change);
inline constexpr std::array kPlantedChanges = {"none",
                                               "quiet-leader",
                                               "quiet",
                                               "keeps-next",
                                               "never-commits",
                                               "compares-length",
                                               "keeps-timer",
                                               "never-resends",
                                               "ignores-acknowledgements",
                                               "ignores-commit",
                                               "never-leads",
                                               "votes-twice",
                                               "refuses-appends",
                                               "commits-alone"};

// Writes SEED.scenario into the folder RAFTARIUM_RUNS, if that is set.
void keep_scenario(const Run& run, std::uint64_t seed);

// Returns the seeds to play: RAFTARIUM_SEEDS of them, or else `usual`, from RAFTARIUM_FIRST_SEED
// on.
std::vector<std::uint64_t> seeds_to_play(std::uint64_t usual);
// From this many runs on, a checker has to reach nine templates in ten.
inline constexpr std::uint64_t kRunsOfNight = 2000;

}  // namespace claims
