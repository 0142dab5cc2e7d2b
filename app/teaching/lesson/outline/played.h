// A lesson that has been played and checked: its run, and where each of its parts lies in the run.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "app/teaching/lesson/outline/span.h"
#include "app/teaching/lesson/played_parts.h"

namespace story {

struct PlayedStatement {
  scenario::Statement statement{};
  Span span{};
  std::size_t step = 0;
  lesson::Doing doing = lesson::Doing::kShown;
};

// A broken cluster violates a property again and again, so only the first time is a breach. But
// each wrong answer to a user is one.
struct Breach {
  check::Violation violation{};
  std::uint64_t request = 0;  // whose answer is wrong; 0: none
  std::uint64_t newer = 0;    // the request that shows that answer to be stale; 0: none

  sim::Position at() const { return {violation.at, violation.event}; }
};

struct Blame {
  raft::MistakeSet mistakes{};
  bool lost_disk = false;
  bool stopped_early = false;  // then nothing is blamed
};

struct Plot;

struct Played : lesson::PlayedParts {
  lesson::Lesson lesson;
  session::Session session;
  lesson::Checked checked{};
  sim::Position end{};
  std::vector<Breach> breaches{};  // oldest first
  std::set<std::uint64_t> idle{};  // the events of the commands that have changed nothing
  std::map<std::size_t, PlayedStatement> statements{};  // by line
  std::vector<Span> trimmed{};
  std::optional<Blame> blame{};        // blame_of() keeps its result here
  std::shared_ptr<const Plot> plot{};  // and plot_of() here

  bool is_whole() const { return parts.size() == lesson.steps.size(); }
  // REQUIRES: step < parts.size().
  Span span_of(std::size_t step) const { return {parts[step].front(), parts[step].back()}; }
};

// A command that fails ends the run, and is among `checked.errors`. Errors: those of
// lesson::boot(). If there are `images`, they stand for the lesson's folder of databases.
// `on_tick` gets the number of events so far.
Result<Played> play(lesson::Lesson lesson, const session::DiskImages& images = {},
                    const std::function<void(std::uint64_t)>& on_tick = {});

}  // namespace story
