// Finds the teller's words for a milestone of a run: a new leader, a cut, a crash, overwritten
// entries. The list Moments and the timeline show them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/target.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/deeds.h"

namespace explain {

// What the milestone's node does, or its client for a retry. Empty if it has no such subject.
words::Deed deed_of(const session::Milestone& milestone);

struct MomentWords {
  std::string what;
  std::string more;
};
MomentWords moment_words(const session::Milestone& moment);

// Tells the last command up to `now` that cut or restored links. Returns nullopt if there is no
// such command from event `since` on.
std::optional<scene::Told> network_told(const std::vector<session::Milestone>& milestones,
                                        const sim::Position& now, std::uint64_t since);

}  // namespace explain
