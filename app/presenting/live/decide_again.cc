#include "app/presenting/live/decide_again.h"

#include <cstdint>

#include "app/presenting/stops.h"

namespace presenting {

Result<std::vector<TakenBack>> go_before_decision(session::Session& session) {
  const std::uint64_t last = session.position().events;
  const std::uint64_t first = first_event_of_stop(told_run(session)).value_or(last + 1);
  std::vector<TakenBack> events;
  // A run on real database files cannot go back.
  if (first > last || !session.seek(session::AtEvent{first - 1})) return events;
  for (std::uint64_t event = first; event <= last && session.step_event(); ++event) {
    events.push_back({session.position().at});
    const session::RecordedCommand* const recorded = session.command_at(event);
    if (recorded != nullptr && recorded->parsed()) events.back().command = *recorded->parsed();
  }
  RAFT_TRY(session.seek(session::AtEvent{first - 1}));
  return events;
}

void play_again(session::Session& session, const std::vector<TakenBack>& events) {
  for (const TakenBack& event : events) {
    session.run_until(event.at);
    if (event.command) (void)session.act(*event.command);
    while (!event.command && session.next_instant() == event.at && session.step_event()) continue;
  }
}

}  // namespace presenting
