// The label of the timer that the cluster waits for.
#pragma once

#include "app/simulation/analysis/timers.h"
#include "app/support/words/phrase.h"

namespace explain {

// "c1 tries n3", "n3 times out". Empty if the timer is not known.
words::Phrase timer_words(const sim::ClusterView& view, const analysis::AwaitedTimer& timer);

}  // namespace explain
