#include "app/explaining/explain/failure.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/line_parts.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"

namespace explain {

using words::phrase;
using words::Phrase;

Failure failure_of(const check::Violation& violation) {
  const Phrase brief = phrase(
      "{1} is violated", Phrase::of_key(std::string(check::words_of(violation.property).title)));
  return {violation.event, brief, {brief, {violation.text}, HeadlineTopic::kFailure}};
}

const check::Violation* first_unexpected(const std::vector<check::Violation>& violations) {
  const auto found = std::find_if(violations.begin(), violations.end(),
                                  [](const check::Violation& one) { return !one.expected; });
  return found == violations.end() ? nullptr : &*found;
}

Failure violation_failure(const std::vector<check::Violation>& violations,
                          const sim::ClusterView& view, const session::HistoryKnown* history) {
  const check::Violation* first = first_unexpected(violations);
  if (first == nullptr) return {};
  const bool names_values = first->property == check::Property::kLinearizability &&
                            history != nullptr && first->event <= view.position.events;
  return failure_of(names_values ? told_by_values(*first, view.requests, *history, {}) : *first);
}

Failure failure_of(const scenario::Statement& statement, const sim::ClusterView& view,
                   std::string error) {
  const Phrase brief = phrase("Line {1} fails", statement.place.line);
  Headline headline{
      brief, {phrase("the line reads “{1}”", scenario::print(statement))}, HeadlineTopic::kFailure};
  const std::vector<LinePart> parts = parts_of(statement, view);
  if (const LinePart* part = first_to_blame(parts)) {
    headline.first = phrase("{1}: {2}", brief, part->found);
    if (std::holds_alternative<scenario::Until>(statement.what))
      headline.next.push_back(situation_of(view).first);
  } else {
    const std::string place = statement.place.text() + ": ";
    if (error.starts_with(place))
      headline.next = {phrase("the error is: {1}", error.erase(0, place.size()))};
  }
  return {view.position.events, brief, std::move(headline)};
}

}  // namespace explain
