// Describes a run's key moments in words: a new leader, a cut, a crash, overwritten entries.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace explain {

struct MomentWords {
  std::string what;
  std::string more;
};
MomentWords moment_words(const session::Milestone& moment);

// Returns the first point at which the user's program deviates from Raft's rules, or null.
const session::Milestone* first_difference(const std::vector<session::Milestone>& milestones);

}  // namespace explain
