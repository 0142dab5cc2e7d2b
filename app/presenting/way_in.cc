#include "app/presenting/way_in.h"

#include <utility>

#include "app/teaching/lesson/play.h"
#include "app/teaching/story/document/way_in.h"

namespace presenting {

Result<Inside> look_inside(const lesson::Lesson& lesson) {
  RAFT_TRY_ASSIGN(session::Session session, lesson::play_own_run(lesson));
  RAFT_TRY_ASSIGN(story::WayIn way, story::find_way_in(lesson, session));
  RAFT_TRY(session.seek(session::AtEvent{way.event}));
  session.breakpoints() = std::move(way.stop.predicates);
  return Inside{std::move(session), way.stop.stops};
}

}  // namespace presenting
