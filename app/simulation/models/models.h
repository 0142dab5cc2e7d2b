// The versions of the simulation's behaviour (docs/formats.md). A recorded run keeps the model that
// it started with, so each model must stay playable. The libraries know no models. They get an old
// model's bugs as mistakes, and the simulator asks `since` for its own changes.
#pragma once

#include <cstdint>

#include "raft/config.h"
#include "raft/mistakes.h"

namespace sim {

// Lower models behave like this one.
inline constexpr std::uint64_t kOldestModel = 5;
// Rises whenever a change to the code alters a run's digests.
inline constexpr std::uint64_t kModelVersion = 9;

struct Since {
  std::uint64_t first_model;
  constexpr bool in(std::uint64_t model) const { return model >= first_model; }
};

// What the models have changed outside the nodes.
namespace since {
inline constexpr Since kCopiesOfRequestsAreDropped{6};
inline constexpr Since kRefusalAfterTimeoutIsUnknown{6};
inline constexpr Since kRefusedCampaignIsNoError{6};
inline constexpr Since kOwnCoreHasDisk{7};
inline constexpr Since kCoresLearnOthersSettings{8};
inline constexpr Since kCopiesOfDoneRequestsAreDropped{8};
inline constexpr Since kNewNodeStartsAsTheFirstDid{8};
inline constexpr Since kAbsentNodeIsSilent{8};
inline constexpr Since kClientsAvoidHiddenEntries{8};
inline constexpr Since kRotStaysRotten{8};
inline constexpr Since kHaltedNodeIgnoresItsDisk{8};
inline constexpr Since kOwnCoreKeepsItsPast{8};
inline constexpr Since kInvariantsAreChecked{8};
inline constexpr Since kDialects{9};
}  // namespace since

// Returns `mistakes` together with the bugs that this model has. Give the result only to the
// libraries: digests and checks must see only what the user has switched on.
raft::MistakeSet with_bugs_of(std::uint64_t model, raft::MistakeSet mistakes = {});

// Gives a core the bugs of this model, and switches off the settings that came later. Call it when
// all else is set.
void follow_model(std::uint64_t model, raft::Config& config);

}  // namespace sim
