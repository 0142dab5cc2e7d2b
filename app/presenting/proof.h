// A run that proves an answer about drawn logs, made ready to be watched.
#pragma once

#include <string>
#include <string_view>

#include "app/presenting/pace.h"
#include "app/simulation/session/run_scenario.h"

namespace presenting {

struct Proof {
  session::Session session;  // at its first caption
  explain::Pace pace;        // from there to the end, with a pause at each caption
};

// Plays a scenario of app/checking/drawn/witness.h. `listener` may be null. It is an error if the
// run does not end as it claims.
Result<Proof> play_proof(std::string_view scenario, session::Listener* listener = nullptr);

// Returns the latest caption up to the session's position, or "".
std::string latest_caption(const session::Session& session);

}  // namespace presenting
