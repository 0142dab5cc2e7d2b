// Whether the cluster can commit or elect, if nobody gives another command.
#pragma once

#include "app/simulation/analysis/reach.h"

namespace analysis {

struct Outlook {
  Flow flow = Flow::kBlocked;
  // The least obstacle that a majority cannot avoid. There is none if the flow is free, or if only
  // timing makes it uncertain.
  Obstacle obstacle{};
  bool is_brief = false;  // the obstacle is a disk that needs less than the usual election timeout
};

// Mistakes and the user's own code void every promise.
bool may_break_rules(const ClusterView& view);
// Whether this leader can commit an entry that it gets now.
Outlook outlook_of_commit(const ClusterView& view, const NodeView& leader);
// Whether some node can win an election. The node `without` is taken to be down.
Outlook outlook_of_election(const ClusterView& view, NodeId without = {});

}  // namespace analysis
