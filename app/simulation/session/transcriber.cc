#include "app/simulation/session/transcriber.h"

#include <utility>

#include "app/simulation/scenario/print.h"
#include "app/simulation/session/position_text.h"
#include "app/simulation/session/session_state.h"

namespace session {

Transcriber::Transcriber(std::unique_ptr<World> world, Write write)
    : world_(std::move(world)),
      write_(std::move(write)),
      tick_from_(world_->position().at),
      step_from_(world_->position()) {}

void Transcriber::write(scenario::Statement::What what) {
  write_(written_++, {std::move(what), {}});
}

bool Transcriber::can_reach(const sim::Position& to) const {
  const sim::Position now = world_->position();
  // A `tick` has to end before the first event of its last instant.
  return !is_before(to, now) && (now.at < to.at || step_from_.at == to.at);
}

Result<bool> Transcriber::wait_until(const sim::Position& to, const More& more) {
  const sim::Cluster& cluster = world_->cluster();
  if (step_from_.at < to.at) {
    while (cluster.has_next() && cluster.next_instant() < to.at) {
      world_->step();
      if (must_pause(more)) return false;
    }
    world_->advance_clock(to.at);
    step_from_ = cluster.position();
    steps_written_ = 0;
    written_ = before_waits_;
    write(scenario::Tick{to.at - tick_from_});
  }
  while (cluster.position().events < to.events && cluster.has_next()) {
    world_->step();
    if (must_pause(more)) return false;
  }
  if (cluster.position() != to)
    return Error{Code::kCorruption, "the replay differs at " + position_text(to)};
  const std::uint64_t steps = to.events - step_from_.events;
  if (steps == steps_written_) return true;
  if (std::exchange(steps_written_, steps) > 0) --written_;
  write(scenario::Step{steps});
  return true;
}

Status Transcriber::act(const RecordedCommand& command) {
  RAFT_TRY_ASSIGN(sim::Command parsed, command.parsed());
  RAFT_TRY(world_->execute(parsed));
  write(std::move(parsed));
  return ok();
}

void Transcriber::mark(const Mark& mark) {
  if (mark.kind == MarkKind::kBookmark) {
    write(scenario::Bookmark{mark.text});
  } else if (mark.kind == MarkKind::kNote) {
    write(scenario::Say{mark.text});
  } else if (const auto expected = parse_expectation(mark.text)) {
    expectations_.push_back(scenario::print({*expected, {}}));
  }
}

Result<bool> Transcriber::follow(const Line& line, const std::vector<Mark>& marks,
                                 const sim::Position& end, const More& more) {
  do {
    const std::size_t done = line.commands_before(world_->position().events);
    const RecordedCommand* command =
        done < line.commands_before(end.events) ? &line.command(done) : nullptr;
    const sim::Position& stop = command != nullptr ? command->at : end;
    // The marks up to a command's position come before the command.
    const bool marks_first = marks_ < marks.size() && !is_before(stop, marks[marks_].at);
    RAFT_TRY_ASSIGN(const bool arrived, wait_until(marks_first ? marks[marks_].at : stop, more));
    if (!arrived) return false;
    if (marks_first) {
      mark(marks[marks_++]);
    } else if (command == nullptr) {
      return true;
    } else if (const Status acted = act(*command); !acted) {
      return Error{Code::kCorruption,
                   "the command '" + command->line + "' cannot be done: " + acted.error().message};
    }
    before_waits_ = written_;
    step_from_ = world_->position();
    tick_from_ = step_from_.at;
    steps_written_ = 0;
  } while (!must_pause(more));
  return false;
}

std::unique_ptr<World> world_before(const Session& session, const sim::Position& at) {
  const auto& state = state_of(session);
  if (!state.can_go_back()) return nullptr;
  if (session.position() == at) return current_world(session).clone();
  const Line& line = state.walk->line();
  const auto any = [](const sim::Position&) { return true; };
  return later_of(state.timeline.latest(line, at, any), state.trail.latest(line, at, any))->clone();
}

}  // namespace session
