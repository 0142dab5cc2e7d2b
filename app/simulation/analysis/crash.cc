#include "app/simulation/analysis/crash.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"

namespace analysis {

AfterCrash after_crash(const sim::NodeView& running, const sim::NodeView& down) {
  if (!down.reason.empty()) return {.damaged = true};
  raft::Index survives = std::min(running.last, down.last);
  while (survives >= std::max(running.first, down.first) &&
         term_in_log(down, survives) != term_in_log(running, survives))
    survives = raft::previous_index(survives);
  return {false, down.term, down.vote, down.first, down.last, down.applied, survives};
}

}  // namespace analysis
