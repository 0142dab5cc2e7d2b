// Finds the cluster at the end of a session's active branch, wherever the session stands.
#pragma once

#include <cstdint>
#include <optional>

#include "app/simulation/session/session.h"

namespace session {

// Changes whenever the end of a session's run may have changed.
struct EndMark {
  std::size_t branch = 0;
  std::uint64_t events = 0, work = 0;
  bool operator==(const EndMark&) const = default;
};
EndMark end_mark_of(const Session& session);

class RunEnd {
 public:
  // Replays at most `events` events, and returns null if more are needed. The result is valid until
  // the next call, or until the session changes. Errors: kCorruption if the replay differs.
  // REQUIRES: always the same run, on simulated disks.
  Result<const sim::Cluster*> find(const Session& session, std::uint64_t events);

 private:
  EndMark goal_;
  std::optional<sim::Cluster> replayed_;
};

}  // namespace session
