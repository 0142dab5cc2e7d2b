#include "app/presenting/nearby_commands.h"

#include <algorithm>
#include <cstdint>
#include <iterator>

namespace presenting {

NearbyCommands nearby_commands(const session::Session& session) {
  NearbyCommands found;
  std::uint64_t end = UINT64_MAX;  // from this event on, a parent's commands are its own
  for (const session::Branch* branch = &session.branch(session.active_branch());;
       branch = &session.branch(branch->fork->parent)) {
    const auto& all = branch->commands;
    const std::uint64_t now = std::min(session.position().events, end);
    const auto next = std::partition_point(all.begin(), all.end(),
                                           [now](const auto& one) { return one.at.events < now; });
    if (next != all.end() && next->at.events < end) found.next = &*next;
    if (next != all.begin()) found.last = &*std::prev(next);
    if (found.last != nullptr || !branch->fork) return found;
    end = std::min(end, branch->fork->at.events);
  }
}

}  // namespace presenting
