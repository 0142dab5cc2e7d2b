#include "app/presenting/idle_skip.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include "app/presenting/nearby_commands.h"

namespace presenting {

bool has_fresh_command(const session::Session& session, double ticks_per_second) {
  constexpr double kSecondsAfterCommand = 5;
  const session::RecordedCommand* last = nearby_commands(session).last;
  if (last == nullptr || (last->at.events == 0 && last->as<sim::SetNetwork>() != nullptr))
    return false;
  const double ticks = static_cast<double>((session.position().at - last->at.at).millis) / 1000;
  return ticks < kSecondsAfterCommand * ticks_per_second;
}

const analysis::AwaitedTimer& IdleSkip::timer(session::Session& session) {
  const sim::Cluster::Moment now = session.cluster().moment();
  if (std::exchange(seen_, now) == now) return timer_;
  timer_ = analysis::awaited_timer(session.view(), is_on());
  const bool is_guess =
      (timer_.kind == analysis::AwaitedTimer::Kind::kNotKnown && timer_.owner != sim::Endpoint{}) ||
      (timer_.kind == analysis::AwaitedTimer::Kind::kHeartbeat &&
       session.view().config.program != nullptr);
  guess_ = is_guess ? std::optional(guess_.value_or(timer_.by)) : std::nullopt;
  return timer_;
}

sim::Instant IdleSkip::end_in(session::Session& session) {
  if (timer(session).kind == analysis::AwaitedTimer::Kind::kNone) return {};
  sim::Instant fires = guess_.value_or(timer_.by);
  if (const session::RecordedCommand* next = nearby_commands(session).next)
    fires = std::min(fires, next->at.at);
  return {fires.millis - std::min(fires.millis, kLead.millis)};
}

bool IdleSkip::pass(session::Session& session, double seconds, double ticks_per_second,
                    const Advance& advance) {
  const sim::Instant from = session.position().at, end = std::max(from, end_in(session));
  const double ticks = static_cast<double>((end - from).millis) / 1000;
  if (ticks <= (is_on() ? 0 : std::max(1.0, ticks_per_second * kSeconds)) ||
      has_fresh_command(session, ticks_per_second)) {
    speed_ = 0;
    return false;
  }
  if (!is_on()) seconds_left_ = kSeconds;
  // If the end has moved away, the rest must not pass in one jump.
  if (std::exchange(end_, end) + sim::ticks(1) < end)
    seconds_left_ = std::max(seconds_left_, kSeconds / 2);
  speed_ = std::max(ticks_per_second, ticks / std::max({seconds_left_, seconds, 0.001}));
  seconds_left_ -= seconds;
  const auto due = static_cast<std::uint64_t>(std::ceil(speed_ * seconds * 1000));
  // It goes in pieces, so that it ends as soon as something happens that was not foreseen.
  const std::uint64_t piece = std::max<std::uint64_t>(100, due / 32);
  for (sim::Instant now = from;;) {
    const sim::Instant last = end_in(session);
    const sim::Instant to = std::min({last, from + sim::Duration{due}, now + sim::Duration{piece}});
    if (last <= now) speed_ = 0;
    if (to <= now) return true;
    if (!advance) session.run_until(to);
    if (advance && !advance(to - now)) return true;
    now = to;
  }
}

}  // namespace presenting
