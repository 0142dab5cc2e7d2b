// The headline for something that looks wrong but is right, such as a write that a store skips.
#pragma once

#include <deque>

#include "app/explaining/explain/situation.h"
#include "app/simulation/cluster/fact.h"

namespace explain {

// Tells an append in flight that its receiver will have to refuse. Returns no headline without one.
Headline probe_in_vain(const sim::ClusterView& view);

// Returns the latest surprise of the last two ticks, or no headline.
// `facts` end at the moment of the view.
Headline recent_surprise(const std::deque<sim::Fact>& facts, const sim::ClusterView& view);

}  // namespace explain
