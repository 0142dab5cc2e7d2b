// Plays one run of a fuzzing campaign. A seed decides the cluster, its clients and its faults, and
// all checks run along. At the end all faults are repaired, and the cluster must converge. Every
// action is a command that the session records, so anyone can replay a failure.
#pragma once

#include <optional>
#include <string>

#include "app/checking/fuzz/plan.h"
#include "app/simulation/session/run_scenario.h"

namespace fuzz {

struct Outcome {
  session::Exit exit = session::Exit::kOk;
  std::optional<check::Property> property;  // the violated property
  std::uint64_t event = 0;                  // the event in which it was violated
  sim::Instant at;
  // One sentence about the failure. For kOk it is empty, or says which check was undecided.
  std::string text;
};

struct Played {
  Outcome outcome;
  session::Session session;  // stopped right after the violation, or at the end
};

// REQUIRES: spec.core is empty, or a valid command line. The watchers, if any, outlive the result.
Played play(const RunSpec& spec, sim::Watchers* watchers = nullptr);

// Boots a session that keeps only what a campaign needs. REQUIRES: it can boot.
session::Session start_run(const RunSpec& spec, const sim::ClusterConfig& config,
                           session::DiskImages images, sim::Watchers* watchers);

// Returns the command that repeats the run: "raftarium fuzz --seeds 7..7 --profile network".
std::string command_of(const RunSpec& spec);

// Checks linearizability, then returns the run's outcome with its first unexpected violation.
Outcome outcome_of(session::Session& session);

}  // namespace fuzz
