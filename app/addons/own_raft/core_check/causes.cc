#include "app/addons/own_raft/core_check/causes.h"

#include <string_view>

namespace core_check {
namespace {

// Removes what differs between two runs with the same mistake: a quoted answer, and the numbers of
// nodes, terms, entries and calls. A line number, as in "log.go:41" or "line 41", stays.
std::string without_details(std::string_view cause) {
  // A program that ended is known by its last lines. The call and its earlier prints vary.
  for (const std::string_view mark : {"it printed: ", " … "}) {
    const std::size_t at = cause.find(mark);
    if (at == std::string_view::npos) break;
    cause.remove_prefix(at + mark.size());
  }
  cause = cause.substr(0, cause.find(", called from"));  // one wrong line may have many callers
  std::string out;
  bool in_line_number = false;
  for (const char c : cause.substr(0, cause.find(": {"))) {
    const bool digit = c >= '0' && c <= '9';
    in_line_number = digit && (in_line_number || out.ends_with(':') || out.ends_with("line "));
    if (!digit || in_line_number) out += c;
  }
  return out;
}

}  // namespace

std::optional<std::string> Causes::failed_basis(const Behaviour& behaviour) const {
  for (const std::string& basis : behaviour.builds_on) {
    const auto found = by_behaviour_.find(basis);
    if (found != by_behaviour_.end()) return found->second;
  }
  return std::nullopt;
}

std::optional<std::string> Causes::add(const Behaviour& behaviour, const Outcome& outcome,
                                       const std::optional<std::string>& same_as) {
  if (outcome.holds) return std::nullopt;
  std::optional<std::string> earlier = failed_basis(behaviour);
  if (!outcome.checked) return earlier;
  const std::string cause = without_details(outcome.cause);
  if (const auto same = by_cause_.find(cause); same != by_cause_.end()) {
    earlier = same->second;
  } else if (same_as) {
    earlier = same_as;
  } else if (outcome.breaks_rule) {
    earlier.reset();  // a new kind of wrong step is a finding, whatever else is missing
  }
  const std::string reported = earlier.value_or(behaviour.name);
  by_cause_.emplace(cause, reported);
  by_behaviour_.emplace(behaviour.name, reported);
  return earlier;
}

}  // namespace core_check
