// Asks a question again in a run that differs from the user's in one command.
#pragma once

#include <cstdint>
#include <string>

#include "app/explaining/why/answer.h"

namespace why {

struct OtherRun {
  std::uint64_t event = 0;  // of a command
  // If this is empty, the command is left out. Otherwise this option is switched on before it.
  std::string option{};
  bool operator<(const OtherRun& other) const {
    return event != other.event ? event < other.event : option < other.option;
  }
};

// Plays the other run up to `end`, without the commands that are impossible there. The answer has
// no chain. Errors: kNotFound if that run lacks what the question names, kUnavailable if cancelled.
// REQUIRES: the run has the built-in core.
Result<Answer> answer_in_other_run(session::Session& session, const sim::Position& end,
                                   const OtherRun& change, Question question,
                                   const session::Progress& progress);

}  // namespace why
