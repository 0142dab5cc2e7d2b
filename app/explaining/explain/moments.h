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

}  // namespace explain
