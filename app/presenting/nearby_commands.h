// Finds the recorded commands just before and after a session's position, without copying them.
#pragma once

#include "app/simulation/session/session.h"

namespace presenting {

// Each is null if the active branch has none. They are valid until the session changes.
struct NearbyCommands {
  const session::RecordedCommand* last = nullptr;
  const session::RecordedCommand* next = nullptr;
};
NearbyCommands nearby_commands(const session::Session& session);

}  // namespace presenting
