// What a crash leaves of a node. explain/crash_forecast.h tries the crash.
#pragma once

#include "app/simulation/cluster/view.h"

namespace analysis {

struct AfterCrash {
  bool damaged = false;  // the database cannot be read in full; the other fields are then unset
  raft::Term term{};
  raft::NodeId vote{};
  raft::Index first{1}, last{};  // the range of the log
  raft::Index applied{};         // the keys are as this entry has left them
  // The node's entries survive up to here. Later ones on the disk are older entries, which the node
  // has replaced only in its memory.
  raft::Index survives{};
};

// Returns only AfterCrash::survives.
raft::Index last_shared_entry(const sim::NodeView& running, const sim::NodeView& down);
// Compares a running node with what its disk holds once it is down.
AfterCrash after_crash(const sim::NodeView& running, const sim::NodeView& down);

}  // namespace analysis
