// monotonic: the term, the commit index, the applied index and a leader's match indexes never
// decrease. At a restart, the term and the applied index may fall back to what the disk certainly
// held, but no further.
#pragma once

#include <map>
#include <vector>

#include "app/simulation/checks/model.h"
#include "app/simulation/cluster/view.h"

namespace check {

class MonotonicChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);
  // Checks the leaders' match indexes. It needs the view, because they can change without a fact.
  void after_event(const sim::ClusterView& view, Findings& findings);

 private:
  struct Match {
    NodeId peer;
    Term term;
    Index match;
    Source source;
  };

  // Updates `matches` to list the leader's current peers, in the same order.
  static void follow_members(const sim::NodeView& leader, std::vector<Match>& matches);

  // For each node, the match indexes from the last time that it was leader.
  std::map<NodeId, std::vector<Match>> matches_;
  ByNode<Source> last_;  // each node's newest fact
};

}  // namespace check
