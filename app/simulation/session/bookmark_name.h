// The name that a bookmark has until the user gives it one.
#pragma once

#include <string>

#include "app/simulation/session/recording.h"

namespace session {

inline std::string bookmark_name(sim::Instant at) { return "tick " + sim::short_text({at.millis}); }
inline bool is_named(const Mark& mark) {
  return !mark.text.empty() && mark.text != bookmark_name(mark.at.at);
}

}  // namespace session
