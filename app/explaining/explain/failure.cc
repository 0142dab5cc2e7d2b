#include "app/explaining/explain/failure.h"

#include <utility>
#include <variant>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/line_parts.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"
#include "app/simulation/session/halts.h"
#include "app/simulation/session/run_scenario.h"

namespace explain {

using words::phrase;
using words::Phrase;

Failure failure_of(const check::Violation& violation) {
  const sim::NodeId halted = session::halted_node(violation);
  const Phrase brief =
      halted != raft::kNoNode
          ? phrase("{1} has halted", halted)
          : phrase("{1} is violated",
                   Phrase::of_key(std::string(check::words_of(violation.property).title)));
  return {violation.event, brief, {brief, {violation.text}, HeadlineTopic::kFailure}};
}

Failure violation_failure(const std::vector<check::Violation>& violations,
                          const sim::ClusterView& view, const session::HistoryKnown* history) {
  const check::Violation* first = session::first_unexpected(violations);
  if (first == nullptr) return {};
  const bool names_values = first->property == check::Property::kLinearizability &&
                            history != nullptr && first->event <= view.position.events;
  return failure_of(names_values ? told_by_values(*first, view.requests, *history, {}) : *first);
}

Failure failure_of(const scenario::Statement& statement, const sim::ClusterView& view,
                   const Phrase& error, bool condition_failed) {
  const Phrase brief = phrase("Line {1} fails", statement.place.line);
  Headline headline{
      brief, {phrase("the line reads “{1}”", scenario::print(statement))}, HeadlineTopic::kFailure};
  const std::vector<LinePart> parts = parts_of(statement, view);
  if (const LinePart* part = condition_failed ? first_to_blame(parts) : nullptr) {
    headline.first = phrase("{1}: {2}", brief, part->found);
    if (std::holds_alternative<scenario::Until>(statement.what))
      headline.next.push_back(situation_of(view).first);
  } else if (!error.empty()) {
    headline.next = {phrase("the error is: {1}", error)};
  }
  return {view.position.events, brief, std::move(headline)};
}

std::string error_without_place(const scenario::Statement& statement, const std::string& error) {
  const std::string place = statement.place.text() + ": ";
  return error.substr(error.starts_with(place) ? place.size() : 0);
}

}  // namespace explain
