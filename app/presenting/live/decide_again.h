// Plays the decision that a run has just made once more, so that a change can come before it.
#pragma once

#include <optional>
#include <vector>

#include "app/simulation/session/session.h"

namespace presenting {

// An event that was taken back. Without a command, it came from the queue.
struct TakenBack {
  sim::Instant at;
  std::optional<sim::Command> command{};
};

// Goes back to before the stop that is shown (stops.h). Returns the events since then. Without a
// stop, the run stays.
Result<std::vector<TakenBack>> go_before_decision(session::Session& session);
// Lets the same time pass, with the same commands. It leaves out a command that is impossible now,
// such as the loss of a message that nobody has sent.
void play_again(session::Session& session, const std::vector<TakenBack>& events);

}  // namespace presenting
