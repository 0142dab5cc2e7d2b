#include "app/simulation/session/own_program.h"

#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/session_state.h"

namespace session {

const std::vector<check::Difference>& differences_of(const Session& session) {
  return current_world(session).differences().found();
}

Result<Session> play_into_new_build(const Session& session, const sim::Position& at,
                                    const Progress& progress,
                                    const std::function<void(own::Program&)>& made) {
  const Recording recording = session.recording();
  sim::ClusterConfig config = recording.config;
  RAFT_TRY_ASSIGN(config.program, own::Program::of_command(config.program->command()));
  if (made) made(*config.program);
  RAFT_TRY_ASSIGN(Session again, Session::start(std::move(config), recording.disk_images));
  again.set_about(recording.title, recording.author);
  // Run in short steps, so that the user can cancel.
  const auto run_until = [&](sim::Instant goal) {
    while (again.position().at < goal) {
      const std::uint64_t permille =
          at.at.millis == 0 ? 1000 : again.position().at.millis * 1000 / at.at.millis;
      if (progress && !progress(permille)) return false;
      again.run_until(std::min(goal, again.position().at + sim::ticks(10)));
    }
    return true;
  };
  const Error cancelled{Code::kUnavailable, "cancelled"};
  for (const RecordedCommand& recorded : session.commands()) {
    if (!is_before(recorded.at, at)) break;
    if (!run_until(recorded.at.at)) return cancelled;
    RAFT_TRY_ASSIGN(const sim::Command command, scenario::parse_command(recorded.line));
    if (const Status done = again.act(command); !done) {
      again.note("'" + recorded.line + "' was left out: " + done.error().message);
    }
  }
  if (!run_until(at.at)) return cancelled;
  // Run as many of the events at that instant as the original run did.
  while (again.position().events < at.events && again.next_instant() == at.at) again.step_event();
  return again;
}

}  // namespace session
