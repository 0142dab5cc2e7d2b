#include "app/explaining/explain/failure.h"

#include <utility>
#include <variant>

#include "app/explaining/explain/headline.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"

namespace explain {
namespace {

using words::phrase;
using words::Phrase;

Phrase first_false_part(const scenario::Predicate& predicate, const sim::ClusterView& view) {
  if (const auto* all = std::get_if<scenario::And>(&predicate.what)) {
    for (const scenario::PredicatePtr& part : all->operands) {
      if (!scenario::evaluate(*part, view)) return first_false_part(*part, view);
    }
  }
  const auto* expected = std::get_if<scenario::ValueIs>(&predicate.what);
  const sim::NodeView* node = expected != nullptr ? view.node(expected->node) : nullptr;
  if (node != nullptr && expected->value && node->rows->contains(expected->key)) {
    const Phrase key = whole_or(expected->key, {}), wanted = whole_or(*expected->value, {}),
                 found = whole_or(node->rows->at(expected->key).value, {});
    if (!key.empty() && !wanted.empty() && !found.empty() && wanted != found)
      return phrase("{1} on {2} is {3}, not {4}", key, node->id, found, wanted);
  }
  return Phrase::as_is(scenario::explain(predicate, view));
}

}  // namespace

Failure failure_of(const check::Violation& violation) {
  const Phrase brief = phrase(
      "{1} is violated", Phrase::of_key(std::string(check::words_of(violation.property).title)));
  return {violation.event, brief, {brief, {violation.text}, HeadlineTopic::kFailure}};
}

Failure failure_of(const scenario::Statement& statement, const sim::ClusterView& view,
                   std::string error) {
  const Phrase brief = phrase("Line {1} failed", statement.place.line);
  Headline headline{
      brief, {phrase("the line reads “{1}”", scenario::print(statement))}, HeadlineTopic::kFailure};
  if (const auto* expect = std::get_if<scenario::Expect>(&statement.what)) {
    headline.first = phrase("{1}: {2}", brief, first_false_part(expect->predicate, view));
  } else if (std::holds_alternative<scenario::Until>(statement.what)) {
    headline.next.push_back(situation_of(view).first);
  } else {
    const std::string place = statement.place.text() + ": ";
    if (error.starts_with(place))
      headline.next = {phrase("the error is: {1}", error.erase(0, place.size()))};
  }
  return {view.position.events, brief, std::move(headline)};
}

}  // namespace explain
