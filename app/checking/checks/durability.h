// durable-before-ack: what a node promises is on its disk: entries it acknowledges, votes it
// grants, and, as leader or candidate, what it counts of itself (paper figure 2, "updated on stable
// storage before responding"). The disk counts, not what the node was told of it: where a disk was
// made to lie, the node keeps the rule and its promise is void all the same. That is told once for
// each lie, and as ordered.
#pragma once

#include <map>

#include "app/checking/checks/model.h"

namespace check {

class DurabilityChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);

 private:
  struct Lie {
    NodeModel before;   // what the disk holds: that of the last sync that was one
    bool told = false;  // something was promised that is not on it
  };

  void follow_disk(const sim::Fact& fact, const NodeModel& node);

  std::map<NodeId, Lie> lies_;  // of disks that do not hold all that they have said
};

}  // namespace check
