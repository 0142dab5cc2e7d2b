#include "app/teaching/lesson/outline/played.h"

#include <utility>

#include "app/simulation/analysis/idle_commands.h"
#include "app/teaching/lesson/trims.h"
#include "app/teaching/lesson/watched_check.h"

namespace story {
namespace {

std::vector<Span> trims_of(const Played& played) {
  std::vector<Span> found;
  for (const std::size_t line : lesson::trimmed_lines(played.lesson)) {
    const auto statement = played.statements.find(line);
    if (statement == played.statements.end()) continue;
    const Span& span = statement->second.span;
    if (!found.empty() && found.back().to == span.from) {
      found.back().to = span.to;
    } else if (span.from != span.to) {
      found.push_back(span);
    }
  }
  return found;
}

}  // namespace

Result<Played> play(lesson::Lesson lesson, const session::DiskImages& images,
                    const std::function<void(std::uint64_t)>& on_tick) {
  RAFT_TRY_ASSIGN(session::Session booted, lesson::boot(lesson, images));
  Played played{std::move(lesson), std::move(booted)};
  session::Session& session = played.session;
  session.set_about(played.lesson.title, "");
  std::vector<sim::Position> positions;
  PlayedStatement next;
  analysis::IdleCommands idle;
  idle.see(session.view());
  lesson::CheckWatcher watcher;
  watcher.reached = [&](std::size_t step, std::size_t part) {
    const std::vector<lesson::Part>& parts = played.lesson.steps[step].parts;
    positions.push_back(session.position());
    if (part == parts.size()) return played.parts.push_back(std::exchange(positions, {}));
    next.step = step;
    if (const auto* commands = std::get_if<lesson::Commands>(&parts[part]))
      next.doing = commands->doing;
  };
  watcher.played = [&](const scenario::Statement& statement, const sim::Position& from) {
    next.statement = statement;
    next.span = {from, session.position()};
    played.statements[static_cast<std::size_t>(statement.place.line)] = next;
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command == nullptr) return idle.see(session.view());
    if (idle.see(*command, session.view())) played.chronicle.forget_command(session.position());
  };
  watcher.judged = [&](const lesson::Predict& question) {
    played.judged[question.index] = session.position();
  };
  played.chronicle.begin(session.view());
  played.chronicle.call_each_tick(on_tick);
  session.set_listener(&played.chronicle);
  played.checked = lesson::check_watched(played.lesson, session, watcher);
  session.set_listener(nullptr);
  played.chronicle.call_each_tick({});
  played.chronicle.finish(session);
  played.trimmed = trims_of(played);
  return played;
}

}  // namespace story
