// Skips idle time while a class watches. One action may lead to several waits in a row, so these
// skips are shorter than those of Watch.
#pragma once

#include "app/presenting/idle_skip.h"

namespace presenting {

// Works like IdleSkip::pass().
bool skip_before_class(IdleSkip& skip, session::Session& session, double seconds,
                       double ticks_per_second, const IdleSkip::Advance& advance = {});

}  // namespace presenting
