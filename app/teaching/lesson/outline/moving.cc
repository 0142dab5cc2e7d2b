#include "app/teaching/lesson/outline/moving.h"

namespace story {
namespace {

// Further ahead, there may be a checkpoint.
bool lies_just_ahead(const session::Session& session, sim::Instant to) {
  const sim::Instant now = session.position().at;
  return now <= to && to - now <= sim::ticks(500) && to <= session.tip().at;
}

}  // namespace

Status move_session(session::Session& session, const sim::Position& to) {
  if (lies_just_ahead(session, to.at) && to.events <= session.tip().events) {
    while (session.position().events < to.events && session.step_event()) {
    }
    session.run_until(to.at);
  }
  return session.position() == to ? ok() : session.seek(session::AtPosition{to});
}

Status move_session(session::Session& session, sim::Instant to) {
  if (session.position().at == to || !lies_just_ahead(session, to))
    return session.seek(session::AtTick{to});
  session.run_until(to);
  return ok();
}

}  // namespace story
