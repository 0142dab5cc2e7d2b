// Replaces the run of a session's active branch, after its scenario was edited.
#pragma once

#include <optional>
#include <vector>

#include "app/simulation/session/session.h"

namespace session {

// Returns an independent session at the same position, without the journal and the listener. It is
// cheap, because the checkpoints are shared. REQUIRES: simulated disks.
Session copy_of(const Session& session);

// Returns the last position of the active branch that another branch shares. Returns nullopt if
// there is only one branch.
std::optional<sim::Position> shared_until(const Session& session);

// True if `run` has all of the past that other branches of `session` depend on. With only one
// branch, any run does.
bool can_replace_branch(const Session& session, const Session& run);

// Makes `run` the active branch, and puts the session where `run` stands. The other branches, the
// title, the breakpoints, the listener and the journal stay. The journal is rewritten, work()
// grows, and redo() has nothing left.
// `scripted` are the marks that the old text made, which those of `run` replace. All other
// bookmarks and captions keep their tick, or move to the end if the new run is shorter.
// REQUIRES: can_replace_branch(); `run` has one branch; both are on simulated disks.
void replace_branch(Session& session, Session run, const std::vector<Mark>& scripted);

// Returns the position at which a `tick` up to `at` ends on the active branch: after all earlier
// events, and before those of this instant. It replays from a checkpoint, and does not move the
// session. REQUIRES: simulated disks; `at` is not after the end of the branch.
sim::Position start_of_instant(const Session& session, sim::Instant at);

}  // namespace session
