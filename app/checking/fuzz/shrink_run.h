// For shrinking, a run is a list of timed commands that can be played in whole or in part.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/checks/violation.h"
#include "app/simulation/session/session.h"

namespace fuzz {

// A command that runs after all events before `at`, and after the first `events` events at `at`.
struct Step {
  sim::Instant at;
  std::uint64_t events = 0;
  sim::Command command;
};

struct Candidate {
  sim::ClusterConfig config;
  session::DiskImages disk_images;
  std::vector<Step> steps;
  sim::Instant end;  // a failure only counts before this time
};

// The failure that a smaller run must reproduce.
struct Goal {
  check::Property property = check::Property::kElectionSafety;
  bool first = true;  // it must be the first violation of the run
  // The failure happens after all faults are repaired (healing.h). That phase is not part of the
  // candidate, and is played again after the candidate's end.
  bool healing = false;
};

// The result of playing a candidate that fails.
struct Failure {
  // Stopped right after the violation, or when the wait for convergence timed out.
  session::Session session;
  std::vector<Step> steps;  // the steps that could be carried out
  sim::Instant end;         // the next candidate need not run beyond this time
};

// Plays the candidate and skips the commands that are impossible. Returns nullopt if the run does
// not fail as `goal` requires.
std::optional<Failure> play(const Candidate& candidate, const Goal& goal);

// Converts the active branch to a candidate. Errors: those of Session::start(), and kCorruption for
// a command that is impossible.
Result<Candidate> candidate_of(const session::Recording& recording);

}  // namespace fuzz
