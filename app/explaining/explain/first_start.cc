#include "app/explaining/explain/first_start.h"

#include <utility>

namespace explain {

void play_first_election(session::Session& session) {
  auto stops = std::exchange(session.breakpoints(), {{scenario::Converged{}}});
  const sim::Instant end = session.position().at + sim::ticks(100);
  while (session.view().leader == raft::kNoNode && session.position().at < end)
    session.tick(sim::ticks(1));
  session.run(end);
  session.breakpoints() = std::move(stops);
}

}  // namespace explain
