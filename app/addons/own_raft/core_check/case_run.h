// Turns a failed small case into a scenario, and plays it, so that the case opens in Step.
//
// All nodes run the user's core. The scenario holds all messages and all but stops the clocks. Its
// lines then repeat the calls that led to the case, one by one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/addons/own_raft/small_cases/case.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/session/session.h"

namespace core_check {

struct CaseRun {
  std::string scenario;
  session::Session session;  // at its end; a caption at `event` names the broken rule
  std::uint64_t event = 0;   // the event with the deciding call
};

// Returns nullopt unless the node comes into the same state, and does the same there. For example,
// the server never passes a snapshot of an older term to its core.
std::optional<CaseRun> run_of_case(const small_cases::Failure& failure, const std::string& title,
                                   const std::string& command, const own::Patience& patience);

// Returns the calls to the failing node's process, as `core calls` writes them.
std::string calls_of_case(const small_cases::Failure& failure);

}  // namespace core_check
