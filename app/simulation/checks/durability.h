// durable-before-ack: a node makes a promise only after its disk has stored it (paper figure 2,
// "updated on stable storage before responding"). Promises are the entries that it acknowledges and
// the votes that it grants. Counting its own vote or its own entry is a promise too.
//
// The check looks at what the disk really holds. If a command makes a disk lie about a sync, the
// node follows the rule and still breaks its promise. The check reports that once per lie, and
// sets Violation::ordered, because the user asked for this fault.
#pragma once

#include <map>

#include "app/simulation/checks/model.h"

namespace check {

class DurabilityChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);

 private:
  struct Lie {
    NodeModel before;  // the state at the last real sync, which is what the disk holds
    bool reported = false;
  };

  std::map<NodeId, Lie> lies_;  // the disks that have confirmed a sync without doing it
};

}  // namespace check
