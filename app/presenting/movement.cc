#include "app/presenting/movement.h"

#include <algorithm>
#include <utility>

namespace presenting {

sim::Duration Flow::due(double seconds, double ticks_per_second) {
  backlog_ += seconds * 1000 * ticks_per_second;
  const auto millis = static_cast<std::uint64_t>(backlog_);
  backlog_ -= static_cast<double>(millis);
  return {millis};
}

Movement::Movement(explain::Pace pace)
    : pace_(std::move(pace)), seconds_(pace_->seconds()), share_(0) {}

Status Movement::begin(session::Session& session, const sim::Position& from,
                       const sim::Position& to, double most, double wait) {
  RAFT_TRY(session.seek(session::AtPosition{to}));
  pace_.emplace(session.facts(), from, to);
  seconds_ = std::min(pace_->seconds(), most);
  if (seconds_ > 0 && wait > 0) {
    pace_->wait_first(wait * pace_->seconds() / seconds_);
    seconds_ += wait;
  }
  return go_to(session, seconds_ > 0 ? 0 : 1);
}

sim::Position Movement::position() const {
  return over() ? pace_->end() : pace_->at(share_ * pace_->seconds());
}

bool Movement::pass(session::Session& session, double seconds,
                    const std::function<void()>& before_event) {
  if (over()) return false;
  share_ = seconds_ > 0 ? std::min(1.0, share_ + seconds / seconds_) : 1;
  const sim::Position to = position();
  if (session.position().at < to.at) session.run_until(to.at);
  if (session.position().events >= to.events) return false;
  if (before_event) before_event();
  while (session.position().events < to.events && session.step_event()) {
  }
  return true;
}

Status Movement::go_to(session::Session& session, double share) {
  if (!pace_) return ok();
  share_ = seconds_ > 0 ? std::clamp(share, 0.0, 1.0) : 1;
  // Between two notable events the pace knows the time, but not how many events have passed.
  const sim::Position to = position();
  RAFT_TRY(session.seek(over() ? session::Target{session::AtPosition{to}}
                               : session::Target{session::AtEvent{to.events}}));
  session.run_until(to.at);
  return ok();
}

}  // namespace presenting
