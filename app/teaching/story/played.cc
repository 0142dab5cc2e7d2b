#include "app/teaching/story/played.h"

#include <utility>

#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/watched_check.h"

namespace story {
namespace {

std::vector<Span> trims_of(const Played& played) {
  std::vector<Span> found;
  std::size_t depth = 0;
  sim::Position now, begin;
  const auto end_trim = [&] {
    if (!found.empty() && found.back().to == begin) {
      found.back().to = now;
    } else if (begin != now) {
      found.push_back({begin, now});
    }
  };
  for (std::size_t step = 0; step < played.parts.size(); ++step) {
    const std::vector<lesson::Part>& parts = played.lesson.steps[step].parts;
    for (std::size_t part = 0; part < parts.size(); ++part) {
      const auto* commands = std::get_if<lesson::Commands>(&parts[part]);
      if (commands == nullptr) continue;
      now = played.parts[step][part];
      std::size_t number = commands->line;
      for (const std::string_view line : lesson::lines_of(commands->source)) {
        const auto statement = played.statements.find(++number);
        if (statement != played.statements.end()) now = statement->second.span.to;
        if (lesson::trimmed(line) == kTrimBegins && depth++ == 0) begin = now;
        if (lesson::trimmed(line) == kTrimEnds && depth > 0 && --depth == 0) end_trim();
      }
    }
  }
  if (depth > 0) end_trim();
  return found;
}

}  // namespace

Result<Played> play(lesson::Lesson lesson, const session::DiskImages& images) {
  RAFT_TRY_ASSIGN(session::Session booted, images.empty()
                                               ? lesson::boot(lesson)
                                               : session::Session::start(lesson.config, images));
  Played played{std::move(lesson), std::move(booted)};
  session::Session& session = played.session;
  session.set_about(played.lesson.title, "");
  std::vector<sim::Position> positions;
  PlayedStatement next;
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
  };
  watcher.judged = [&](const lesson::Predict& question) {
    played.judged[question.index] = session.position();
  };
  session.set_listener(&played.chronicle);
  played.checked = lesson::check_watched(played.lesson, session, watcher);
  session.set_listener(nullptr);
  played.trimmed = trims_of(played);
  return played;
}

}  // namespace story
