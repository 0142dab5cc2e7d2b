// The claims of the headlines in app/explaining/explain/situation.h.
#pragma once

#include "tests/claims/book.h"
#include "tests/claims/trial.h"

namespace claims {

struct HeadlineScene {
  const Record& record;
  const sim::Cluster& cluster;
  const sim::ClusterView& view;               // the truth, also if the headline is that of a trace
  const sim::RequestView* request = nullptr;  // the one that the headline is about
  Event now = 0;
  sim::Instant marked{};  // where the tape puts the label of a timer

  const NodeState& node(NodeId id) const { return record.node(id, now); }
};

// The swarm has timers of a billion ticks. A countdown is played only for this long.
inline constexpr sim::Duration kLongestCountdown = sim::ticks(2500);

void add_situation_claims(Book<HeadlineScene>& book);

}  // namespace claims
