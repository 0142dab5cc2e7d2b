// One behaviour played by a program of somebody's own, and the first thing that is wrong with it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/checking/core_check/behaviour.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/session/session.h"

namespace core_check {

struct Outcome {
  bool holds = false;
  // What is wrong: the first node that halted, difference from the reference core or violated
  // property; where there is none of them, the expectation that failed. Empty: it holds.
  std::string why;
  std::uint64_t event = 0;  // at which that was
  // The program has answered more than `start`. If not, no other behaviour can hold either.
  bool answers = false;
  std::optional<session::Session> session;  // where the run stopped
};

// Starts `command` for each node. `patience` is asked while an answer takes long; once it says no,
// the outcome means nothing. Errors: kInvalidArgument, the command has no word or an open quote.
Result<Outcome> play(const Behaviour& behaviour, const std::string& command,
                     const own::Patience& patience);

}  // namespace core_check
