#include "app/simulation/session/halts.h"

#include <algorithm>
#include <variant>

#include "app/support/words/phrase.h"

namespace session {

std::optional<check::Violation> violation_of_halt(const sim::Fact& halt,
                                                  const sim::ClusterView& view,
                                                  const std::vector<check::Violation>& found) {
  const bool disk_fault = !std::holds_alternative<std::monostate>(halt.detail);
  const bool mistake =
      std::any_of(view.nodes.begin(), view.nodes.end(),
                  [](const sim::NodeView& node) { return !node.mistakes.empty(); });
  // Linearizability does not count, because it is not checked at the same moment in every replay.
  const bool unsafe = std::any_of(found.begin(), found.end(), [](const check::Violation& earlier) {
    return earlier.property != check::Property::kLiveness &&
           earlier.property != check::Property::kLinearizability;
  });
  if (disk_fault || mistake || unsafe) return std::nullopt;
  check::Violation violation =
      check::violation_at(check::Property::kLiveness, halt,
                          words::phrase("{1} halted, and no injected fault explains it: {2}",
                                        halt.node, words::Phrase::of_key(halt.text)),
                          {}, {halt.node});
  violation.is_halt = true;
  return violation;
}

}  // namespace session
