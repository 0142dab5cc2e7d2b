// The check of a lesson, for a caller that wants to keep the run and know where its parts lie.
#pragma once

#include <cstddef>
#include <functional>

#include "app/teaching/lesson/play.h"

namespace lesson {

struct CheckWatcher {
  // Called before each part. At the end of a step, `part` is the number of its parts.
  std::function<void(std::size_t step, std::size_t part)> reached;
  std::function<void(const scenario::Statement&, const sim::Position& from)> played;
  std::function<void(const Predict&)> judged;
};

// Like check_run(), but without the sliders and the opening, which have runs of their own.
// REQUIRES: `session` comes from boot().
Checked check_watched(const Lesson& lesson, session::Session& session, const CheckWatcher& watcher);

}  // namespace lesson
