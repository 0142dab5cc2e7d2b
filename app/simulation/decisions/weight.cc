#include "app/simulation/decisions/weight.h"

#include <algorithm>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/recorder.h"

namespace decisions {

Weight weight_of(const sim::Fact& fact) {
  using enum sim::FactKind;
  if (fact.kind == kCommand) return Weight::kDiskFault;
  if (fact.kind == kSend) {
    if (!std::holds_alternative<sim::TriesAgain>(fact.detail)) return Weight::kNothing;
    return fact.client < sim::kFirstWorkloadClient ? Weight::kRetry : Weight::kRequest;
  }
  if (analysis::is_heartbeat_type(fact.message_type)) return Weight::kNothing;
  if (fact.kind == kReceive && fact.client == 0) return Weight::kArrival;
  const std::optional<WorldRule> rule = shown_by(fact).rule;
  return rule ? info_of(*rule).yes.weight : Weight::kNothing;
}

Weight weight_in(const std::deque<sim::Fact>& facts, std::uint64_t event) {
  Weight greatest = Weight::kNothing;
  auto fact = std::partition_point(facts.begin(), facts.end(),
                                   [event](const sim::Fact& one) { return one.event < event; });
  for (; fact != facts.end() && fact->event == event; ++fact)
    greatest = std::max(greatest, weight_of(*fact));
  return greatest;
}

}  // namespace decisions
