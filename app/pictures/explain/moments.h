// What changed the story of a run, in words: a leader, a cut, a crash, entries that were replaced.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace explain {

struct MomentWords {
  std::string what;
  std::string more;  // may be empty
};
MomentWords moment_words(const session::Milestone& moment);

// Of the user's own program from Raft's rules; null: none is known.
const session::Milestone* first_difference(const std::vector<session::Milestone>& milestones);

}  // namespace explain
