// Finds the decisions on a snapshot's way to one receiver.
#pragma once

#include <cstdint>

#include "app/simulation/decisions/decision.h"

namespace decisions {

enum class SnapshotStage : std::uint8_t {
  kNone,  // the decision is about something else
  // --- The usual way, in its order
  kNeeded,
  kStarted,
  kMade,
  kSent,
  kReceived,
  kInstalled,
  kSaved,
  // --- What may happen on it
  kLost,
  kRefused,
  kSkipped,
  kGivenUp,
  kOther,
};

class SnapshotTrack {
 public:
  explicit SnapshotTrack(raft::NodeId receiver) : receiver_(receiver) {}
  // Takes each decision in order.
  SnapshotStage see(const Decision& decision);

 private:
  raft::NodeId receiver_;
  // The leader that has no snapshot for the receiver yet. Making one names no receiver.
  raft::NodeId maker_;
};

}  // namespace decisions
