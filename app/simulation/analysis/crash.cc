#include "app/simulation/analysis/crash.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"

namespace analysis {

raft::Index last_shared_entry(const sim::NodeView& running, const sim::NodeView& down) {
  raft::Index survives = std::min(running.last, down.last);
  while (survives >= std::max(running.first, down.first) &&
         term_in_log(down, survives) != term_in_log(running, survives))
    survives = raft::previous_index(survives);
  return survives;
}

AfterCrash after_crash(const sim::NodeView& running, const sim::NodeView& down) {
  if (!down.reason.empty()) return {.damaged = true};
  const raft::Index survives = last_shared_entry(running, down);
  // A restart applies the entries up to the stored commit index, without a leader.
  const raft::Index applied = std::max(down.applied, std::min(down.commit, down.last));
  return {false, down.term, down.vote, down.first, down.last, applied, survives};
}

}  // namespace analysis
