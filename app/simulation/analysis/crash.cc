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

bool is_disk_at_rest(const sim::NodeView& node, const std::deque<sim::Fact>& facts) {
  const auto newest = std::find_if(facts.rbegin(), facts.rend(),
                                   [&node](const sim::Fact& fact) { return fact.node == node.id; });
  return !node.unknown.disk && node.pending_epochs == 0 &&
         node.disk_fault == sim::DiskFaultKind::kOk &&
         (newest == facts.rend() || !newest->disk_lied);
}

}  // namespace analysis
