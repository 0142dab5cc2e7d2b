// Lets a new session go on from an earlier moment of another one, without a replay.
#pragma once

#include <cstddef>
#include <memory>

#include "app/simulation/session/session.h"

namespace session {

class World;

struct Savepoint {
  std::shared_ptr<const World> world{};
  sim::Position at{};
  std::size_t commands = 0, digests = 0, marks = 0;  // how many were recorded by then
};

// REQUIRES: the session has one branch, stands at its end, and is on simulated disks.
Savepoint savepoint_of(const Session& session);
// Returns the session as it was at the savepoint. REQUIRES: since then it has only run on.
Session session_at(const Session& session, const Savepoint& savepoint);

// Returns the session's recording without copying it. The end of the active branch may be out of
// date there, so ask Session::tip() for it.
const Recording& records_of(const Session& session);

}  // namespace session
