// A lesson's way into Step: the event of its own run that the block `raft step` names. The window's
// button, the link on a lesson's page and `raftarium explain` all lead there.
#pragma once

#include "app/explaining/step/stops.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace presenting {

struct WayIn {
  std::uint64_t event = 0;
  step::NamedStop stop;
  std::uint64_t hit = 0;  // counted from 1
};

// REQUIRES: the lesson has a way in, and `run` is its whole run with the model answers. Errors
// begin with the file and the line.
Result<WayIn> find_way_in(const lesson::Lesson& lesson, const session::Session& run);

struct Inside {
  // The whole run with the model answers, just after that event. A predicate is its breakpoint.
  session::Session session;
  step::Stops stops;
};

// REQUIRES: the lesson has a way in. Errors begin with the file and the line.
Result<Inside> look_inside(const lesson::Lesson& lesson);

}  // namespace presenting
