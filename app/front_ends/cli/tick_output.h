// Prints what `raftarium explain --tick` knows about a tick, as text or as JSON (docs/formats.md).
#pragma once

#include "app/explaining/step/stops.h"
#include "app/explaining/step/tick.h"

namespace cli {

// `finder` has searched the run, without predicates.
void print_tick_text(const step::TickAccount& tick, const step::HitFinder& finder);
void print_tick_json(const step::TickAccount& tick, const step::HitFinder& finder);

}  // namespace cli
