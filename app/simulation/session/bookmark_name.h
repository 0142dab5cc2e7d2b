// The names of bookmarks that the user has not chosen.
#pragma once

#include <string>

#include "app/simulation/session/recording.h"

namespace session {

// A campaign sets this bookmark where it begins to repair all faults.
inline constexpr char kHealingBookmark[] = "everything heals";
// The swarm sets this one at the start of a run, since its odd options may slow Raft down at will.
inline constexpr char kSlowBookmark[] = "slow progress is no failure";
inline bool is_from_campaign(const Mark& mark) {
  return mark.text == kHealingBookmark || mark.text == kSlowBookmark;
}

inline std::string bookmark_name(sim::Instant at) { return "tick " + sim::short_text({at.millis}); }
inline bool is_named(const Mark& mark) {
  return !mark.text.empty() && mark.text != bookmark_name(mark.at.at);
}

}  // namespace session
