// The parts of a headline (situation.h) that are about clients.
#pragma once

#include "app/explaining/explain/situation.h"
#include "app/simulation/cluster/view.h"

namespace explain {

// Says why the request waits. REQUIRES for both: it is open.
Headline waiting_headline(const sim::ClusterView& view, const sim::RequestView& request);
// "without an answer, c1 tries n3 in 8 ticks"
words::Phrase retry_words(const sim::ClusterView& view, const sim::RequestView& request);
// Says how the latest request has ended, if that was a moment ago. Empty otherwise.
words::Phrase recent_answer_words(const sim::ClusterView& view);

// "8 ticks", rounded up.
words::Phrase ticks_until(const sim::ClusterView& view, sim::Instant then);
// "c1"
words::Phrase client_in_headline(const sim::RequestView& request);

}  // namespace explain
