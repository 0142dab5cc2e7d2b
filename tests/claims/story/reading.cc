#include "tests/claims/story/reading.h"

#include <algorithm>

namespace claims {

const Fact* Reading::fact(const std::function<bool(const Fact&)>& fits) const {
  return run->last(from.events + 1, to.events, fits);
}

bool Reading::deed(const std::function<bool(const Fact&)>& fits) const {
  const Fact* found = fact(fits);
  if (found == nullptr) return false;
  const auto is_cause = [&](const KnownRun::Given& given) {
    const auto is = [&]<class... Kinds>(const Kinds&...) {
      return (std::holds_alternative<Kinds>(given.command) || ...);
    };
    return given.event == found->event &&
           is(sim::Crash{}, sim::Restart{}, sim::Pause{}, sim::Resume{});
  };
  tells(is_cause);
  memory->node = found->node;
  return true;
}

bool Reading::tells(const std::function<bool(const KnownRun::Given&)>& fits) const {
  const bool found = std::ranges::any_of(
      run->given(), [&](const KnownRun::Given& given) { return has(given.event) && fits(given); });
  memory->commands += found ? 1 : 0;
  return found;
}

bool shows(const std::string& shown, const std::string& text) {
  constexpr std::string_view kEllipsis = "…";
  return shown == text || (shown.ends_with(kEllipsis) &&
                           text.starts_with(shown.substr(0, shown.size() - kEllipsis.size())));
}

bool wins(const Reading& reading, NodeId node, std::uint64_t term) {
  return nullptr != reading.fact([&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader && fact.node == node &&
           fact.term.value == term;
  });
}

}  // namespace claims
