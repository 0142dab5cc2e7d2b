#include "app/presenting/live/decide_again.h"

#include <algorithm>
#include <cstdint>

#include "app/simulation/decisions/record.h"

namespace presenting {
namespace {

// A message that has been held for longer is history, and so is any other decision after a moment.
constexpr sim::Duration kLongestFlight = sim::ticks(10), kLastMoment{500};

// Returns the number of the event after the present one if nothing has just been decided.
std::uint64_t deciding_event(session::Session& session) {
  using decisions::Decision;
  const sim::ClusterView& view = session.view();
  const sim::Instant now = view.position.at;
  const decisions::Id end = decisions::after_event(view.position.events);
  decisions::Reader reader = session.decisions();
  reader.limit_replays(1);
  std::uint64_t event = end.event;
  for (const sim::MessageView& message : view.messages) {
    const Decision* sender = reader.sender_of(message.id, end);
    if (sender != nullptr && sender->at + kLongestFlight >= now)
      event = std::min(event, sender->id.event);
  }
  const decisions::Needs notable{.rank = decisions::Rank::kSetback};
  const auto fits = [&notable](const Decision& one) {
    return one.rank() >= notable.rank && one.command == nullptr;
  };
  for (const Decision* one = reader.latest(end, notable, fits);
       one != nullptr && one->at + kLastMoment >= now; one = reader.latest(one->id, notable, fits))
    event = std::min(event, one->id.event);
  return std::max<std::uint64_t>(event, 1);
}

}  // namespace

Result<std::vector<TakenBack>> go_before_decision(session::Session& session) {
  const std::uint64_t last = session.position().events, first = deciding_event(session);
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
