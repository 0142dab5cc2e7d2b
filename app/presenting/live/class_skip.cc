#include "app/presenting/live/class_skip.h"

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

}  // namespace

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
  if (advance) {
    advance(by);
  } else {
    session.tick(by);
  }
  return true;
}

}  // namespace presenting
