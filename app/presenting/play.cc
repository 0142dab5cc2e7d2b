#include "app/presenting/play.h"

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "app/simulation/analysis/messages.h"

namespace presenting {
namespace {

// True if nobody leads or campaigns, and only a former leader's traffic on slow links is left.
bool waits_for_slow_leftovers(const sim::ClusterView& view) {
  if (view.leader != raft::kNoNode) return false;
  bool has_one = false;
  for (const sim::MessageView& message : view.messages) {
    if (analysis::is_vote_type(message.type)) return false;
    if (message.from.client != 0 || message.to.client != 0 ||
        analysis::course_of(view, message) != analysis::Course::kArrives)
      continue;
    if (*message.due <= message.sent + sim::kHealthyDelay) return false;
    has_one = true;
  }
  return has_one;
}

// Works like IdleSkip::pass().
bool skip_before_class(IdleSkip& skip, session::Session& session, double seconds,
                       double ticks_per_second, const IdleSkip::Advance& advance) {
  using Kind = analysis::AwaitedTimer::Kind;
  if (has_fresh_command(session, ticks_per_second)) {
    skip = {};
    return false;
  }
  const Kind awaited = skip.timer(session).kind;
  double takes = 1;  // in seconds
  // The picture shows neither a disk at work nor an unknown timer, but it shows an entry that waits
  // to be applied.
  if (awaited == Kind::kDisk || awaited == Kind::kNotKnown) takes = 0.25;
  if (awaited == Kind::kApply) takes = IdleSkip::kSeconds;
  const double haste = IdleSkip::kSeconds / takes;
  if (skip.pass(session, seconds * haste, ticks_per_second / haste, advance)) return true;
  if (awaited != Kind::kNone || !waits_for_slow_leftovers(session.view())) return false;
  constexpr double kFaster = 6;
  const sim::Duration by{
      static_cast<std::uint64_t>(std::ceil(kFaster * ticks_per_second * seconds * 1000))};
  advance(by);
  return true;
}

}  // namespace

double play_frame(session::Session& session, PlayPace& pace, IdleSkip& skip, const PlayFrame& frame,
                  const IdleSkip::Advance& advance) {
  const IdleSkip::Advance tick = [&session](sim::Duration by) {
    session.tick(by);
    return true;
  };
  const IdleSkip::Advance& move = advance ? advance : tick;
  const double seconds = frame.seconds, chosen = frame.ticks_per_second;
  bool has_skipped = false;
  if (frame.style >= PlayStyle::kSkipping && !pace.forbids(skip, session, chosen)) {
    has_skipped = frame.style == PlayStyle::kForClass
                      ? skip_before_class(skip, session, seconds, chosen, move)
                      : skip.pass(session, seconds, chosen, move);
  } else if (skip.is_on()) {
    skip = {};
  }
  if (!has_skipped) {
    const sim::Duration due = frame.style == PlayStyle::kEven ? pace.due_evenly(seconds, chosen)
                                                              : pace.due(session, seconds, chosen);
    if (due.millis > 0) move(due);
  }
  return std::max(pace.ticks_per_second(chosen), skip.ticks_per_second());
}

}  // namespace presenting
