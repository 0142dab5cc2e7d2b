// What each model has changed (docs/formats.md). A recorded run keeps the model that it started
// with, in Config::rules, so the code keeps the old behaviour beside each of these.
#pragma once

#include <cstdint>

namespace raft::rule {

struct Since {
  std::uint64_t model;
  constexpr bool in(std::uint64_t rules) const { return rules >= model; }
};

// --- The core
inline constexpr Since kVoteRequestsWaitForDisk{6};
inline constexpr Since kHigherTermKeepsTimer{6};
inline constexpr Since kRefusalNarrowsWindow{6};
inline constexpr Since kNewLeaderWaitsForLease{6};
inline constexpr Since kTransferEndsLease{6};
inline constexpr Since kLeaseEndsOneTickEarly{6};
inline constexpr Since kLeaderIgnoresSnapshot{6};
inline constexpr Since kStoredVoteResetsTimer{7};

// --- The server
inline constexpr Since kOnlyHopelessRequestsAreRefused{6};
inline constexpr Since kFullDiskUndoesApply{6};
inline constexpr Since kUnreadableStateHalts{6};
inline constexpr Since kStalledLeaderStepsDown{7};
inline constexpr Since kIdleLogIsNotCompacted{7};

// --- The simulation
inline constexpr Since kCopiesOfRequestsAreDropped{6};
inline constexpr Since kRefusalAfterTimeoutIsUnknown{6};
inline constexpr Since kRefusedCampaignIsNoError{6};
inline constexpr Since kOwnCoreHasDisk{7};

}  // namespace raft::rule
