// Where an open request stands. Only the view is read, so a picture can ask in every frame.
#pragma once

#include "app/simulation/analysis/nodes.h"

namespace analysis {

// True if the latest attempt can bring no answer any more. RequestView::passage says why.
bool is_attempt_lost(const ClusterView& view, const sim::RequestView& request);
// True if a reply of the asked node flies to the client, and will arrive.
bool has_reply_coming(const ClusterView& view, const sim::RequestView& request);
// Returns how much of its wait the client has spent, from 0 to 1.
float waited_share(const ClusterView& view, const sim::RequestView& request);

}  // namespace analysis
