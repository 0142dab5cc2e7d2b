#include "app/simulation/session/savepoint.h"

#include <utility>

#include "app/simulation/session/session_state.h"

namespace session {

Session::State::State(Recording recording, const World& world) {
  log.edit() = std::move(recording);
  stand_at(world);
}

void Session::State::stand_at(const World& world) {
  view.reset();
  walk.emplace(log, line(log.get().active), world.clone());
  listen_to_world();
  violations_reported = world.checkers().violations().size();
  asked_for_checkpoint = 0;
}

Session Session::State::copy_at(Recording recording, const World& world) const {
  auto copy = std::make_unique<State>(std::move(recording), world);
  copy->held_at_boot = held_at_boot;
  copy->timeline = timeline;
  // Copying the facts is much faster than replaying the run for them.
  copy->facts = facts.up_to(world.position().events);
  return Session(std::move(copy));
}

const Recording& records_of(const Session& session) { return state_of(session).log.get(); }

Savepoint savepoint_of(const Session& session) {
  const Branch& main = session.branch(0);
  return {current_world(session).clone(), session.position(), main.commands.size(),
          main.digests.size(), main.marks.size()};
}

Session session_at(const Session& session, const Savepoint& savepoint) {
  auto& later = state_of(session);
  Recording recording = later.log.get();
  std::vector<RecordedCommand>& commands = recording.main.commands;
  commands.erase(commands.begin() + static_cast<std::ptrdiff_t>(savepoint.commands),
                 commands.end());
  recording.main.digests.resize(savepoint.digests);
  recording.main.marks.resize(savepoint.marks);
  recording.main.end.reset();
  Session earlier = later.copy_at(std::move(recording), *savepoint.world);
  auto& state = state_of(earlier);
  state.timeline.replace_branch(0, later.timeline, [&savepoint](const sim::Position& at) {
    return !is_before(savepoint.at, at);
  });
  MilestoneFinder& finder = state.finders[0] = later.finder().up_to(savepoint.at);
  // Later lines may have added bookmarks at the same position, or found an earlier wrong answer.
  finder.set_bookmarks(earlier.branch(0).marks);
  finder.keep_violations(earlier.violations());
  return earlier;
}

}  // namespace session
