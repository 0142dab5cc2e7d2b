// Finds the event that a lesson's block `raft step` names.
#pragma once

#include <cstdint>

#include "app/explaining/step/stops.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace story {

struct WayIn {
  std::uint64_t event = 0;
  step::NamedStop stop;
};

// REQUIRES: the lesson has a way in, and `run` is its whole run with the model answers. Errors
// begin with the file and the line.
Result<WayIn> find_way_in(const lesson::Lesson& lesson, const session::Session& run);

}  // namespace story
