// The author's run of a lesson, with the place of each part in it. The slides, the lesson screen
// and the lesson's page all take their moments from here.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <vector>

#include "app/teaching/lesson/play.h"

namespace lesson {

struct PlayedParts {
  // For each step that was played to its end: the position before each part, and the end.
  std::vector<std::vector<sim::Position>> parts{};
  std::map<std::size_t, sim::Position> judged{};  // by Predict::index
};

// Each function may be empty.
struct PlayWatcher {
  // Called before each part. At the end of a step, `part` is the number of its parts.
  std::function<void(std::size_t step, std::size_t part)> meet{};
  std::function<void(const scenario::Statement&, const sim::Position& from)> played{};
  // Called after a block of the lesson's own commands, and after a task's goal.
  std::function<void()> moved{};
  std::function<void(const Predict&)> judged{};
};

// Plays the whole lesson with its model answers, until a block fails or a goal is missed.
// REQUIRES: `session` comes from boot().
Status play_whole(const Lesson& lesson, session::Session& session, PlayedParts& out,
                  const PlayWatcher& watcher);

// Like check_run(), but without the sliders and the opening, which have runs of their own. Of the
// watcher, it calls `meet` and `played`. REQUIRES: `session` comes from boot().
Checked check_watched(const Lesson& lesson, session::Session& session, PlayedParts& out,
                      const PlayWatcher& watcher);

}  // namespace lesson
