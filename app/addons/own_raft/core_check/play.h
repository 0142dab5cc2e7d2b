// Plays one behaviour with a user's own core, and reports the first thing that goes wrong.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/addons/own_raft/core_check/behaviour.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace core_check {

struct Outcome {
  bool holds = false;
  // False if the core did nothing wrong, but never came into the situation that the behaviour is
  // about. The behaviour then neither holds nor fails.
  bool checked = true;
  // Describes the first problem: a node halted, the core differed from the reference core, or a
  // property was violated. If none of these happened, it describes the failed expectation. It is
  // empty if the behaviour holds.
  std::string why;
  std::string difference;    // the name of the difference or suspicion that `why` begins with
  std::string cause;         // the part of `why` that does not depend on the behaviour, if any
  bool breaks_rule = false;  // the core took a wrong step; otherwise something did not happen
  bool timed_out = false;    // nothing is wrong but that the scenario has waited in vain
  std::uint64_t event = 0;   // the event at which that happened
  raft::NodeId node;         // whose code decides in that event; 0 if that is not known
  words::Phrase said;        // `why`, for any language
  words::Phrase suspected;   // the first difference that rests on waiting; it fails nothing
  // True if the program answered any request after the first. If not, every behaviour will fail.
  bool answers = false;
  std::optional<session::Session> session;  // positioned where the run stopped
};

// Starts `command` once for each node. Calls `patience` while it waits for an answer. If `patience`
// returns false, the outcome is meaningless. Errors: kInvalidArgument if the command is empty or
// has an unclosed quote.
Result<Outcome> play(const Behaviour& behaviour, const std::string& command,
                     const own::Patience& patience);

}  // namespace core_check
