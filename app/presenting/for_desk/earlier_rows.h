// The rows of the table before a step, so that the table can light what the step has changed.
#pragma once

#include <map>

#include "app/pictures/signs/content.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

// Unlike a view, it stays valid when the run goes on.
struct EarlierRows {
  explicit EarlierRows(const sim::ClusterView& view);

  picture::Content rows;
  // By leader, then by follower. The user may choose another leader after the step.
  std::map<raft::NodeId, std::map<raft::NodeId, picture::Progress>> progress;
};

}  // namespace presenting
