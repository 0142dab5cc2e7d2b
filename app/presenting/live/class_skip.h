// Skips idle time while a class watches. One action may lead to several waits in a row, so these
// skips are shorter than those of Watch.
#pragma once

#include "app/presenting/idle_skip.h"

namespace presenting {

// Works like IdleSkip::pass().
inline bool skip_before_class(IdleSkip& skip, session::Session& session, double seconds,
                              double ticks_per_second, const IdleSkip::Advance& advance = {}) {
  using Kind = analysis::AwaitedTimer::Kind;
  const Kind awaited = skip.timer(session).kind;
  double takes = 1;  // in seconds
  // The picture does not show a disk at work, but it shows an entry that waits to be applied.
  if (awaited == Kind::kDisk) takes = 0.25;
  if (awaited == Kind::kApply) takes = IdleSkip::kSeconds;
  const double haste = IdleSkip::kSeconds / takes;
  return skip.pass(session, seconds * haste, ticks_per_second / haste, advance);
}

}  // namespace presenting
