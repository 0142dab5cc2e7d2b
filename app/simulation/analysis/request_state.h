// Where an open request stands. Only the view is read, so a picture can ask in every frame.
#pragma once

#include <optional>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// True if the latest attempt can bring no answer any more. RequestView::passage says why.
bool is_attempt_lost(const ClusterView& view, const sim::RequestView& request);
// Returns how much of its wait the client has spent, from 0 to 1.
float waited_share(const ClusterView& view, const sim::RequestView& request);
// Returns the request's entry, if it is among the next few that the asked node has to apply.
std::optional<EntryId> awaited_entry(const ClusterView& view, const sim::RequestView& request);

}  // namespace analysis
