// Along a range of a run, event by event, with the facts of each.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>

#include "app/pictures/export/options.h"

namespace exporter {

// Errors: kCorruption if the run differs from its recording.
Status same_run(const session::Session& session);

// To `at`, over what lies some way before it, so that its facts are there: a picture of a moment is
// the same whichever way one has come. Errors: those of Session::seek().
Status approach(session::Session& session, const sim::Position& at, sim::Instant since);
inline Status approach(session::Session& session, const sim::Position& at) {
  constexpr std::uint64_t kBefore = 100000;  // thousandths of a tick
  return approach(session, at, {at.at.millis - std::min(at.at.millis, kBefore)});
}

// Calls `each` at the start of the range and after every event, then lets time pass up to its end.
// `each` gets the new facts. The first call gets none, unless the range starts at boot. Errors:
// those of Session::seek() and same_run(); kUnavailable if `progress` returns false.
Status walk(session::Session& session, const Range& range, const session::Progress& progress,
            const std::function<void(const std::deque<sim::Fact>&)>& each);

}  // namespace exporter
