// monotonic: term, commit index, applied index and the match indexes of a leader never fall. Over a
// restart term and applied index may fall back to what the disk held for sure, no further.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "app/checking/checks/model.h"
#include "app/simulation/cluster/view.h"

namespace check {

class MonotonicChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);
  // The leaders' knowledge of their followers, which facts tell only in part.
  void after_event(const sim::ClusterView& view, Findings& findings);

 private:
  struct Match {
    NodeId peer;
    Term term;
    Index match;
    Source source;
  };

  // Makes `matches` speak of the peers that the leader has now, in their order.
  static void follow_members(const sim::NodeView& leader, std::vector<Match>& matches);

  std::map<NodeId, std::vector<Match>> matches_;  // by leader, of its last time as one
  std::map<NodeId, Source> last_;                 // each node's newest fact
};

}  // namespace check
