// Plays the active branch of a session again, on a copy of its cluster. The session does not move.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/session.h"

namespace session {
class World;
}

namespace step {

// Runs the event that follows on the session's branch. After the branch's end, that is the next
// item of the queue. Returns false if there is none.
bool play_next(const session::Session& session, sim::Cluster& copy);
bool play_next(const session::Session& session, session::World& copy);

// False if the copy is at the end of the branch, and only the user's own program could go on. Such
// a call would not be part of the run.
bool may_play_next(const session::Session& session, const sim::Cluster& copy);

// Tells branches apart. The name alone does not, because a deleted branch's name may be used again.
struct BranchId {
  std::string name;
  sim::Position fork;
  bool operator==(const BranchId&) const = default;
};
BranchId active_branch(const session::Session& session);

// Always use it with the same session.
class Rerun {
 public:
  // Brings the copy to the moment after so many events. Errors: kUnavailable if the databases are
  // plain files, kCorruption if the branch cannot be played that far.
  Status go_to(const session::Session& session, std::uint64_t events);
  // Brings the copy past all events before this instant. REQUIRES: the session has reached it.
  Status go_before(const session::Session& session, sim::Instant at);
  // REQUIRES: the last move has succeeded.
  sim::Cluster& cluster() { return *copy_; }

 private:
  std::optional<sim::Cluster> copy_;
  BranchId branch_;
};

}  // namespace step
