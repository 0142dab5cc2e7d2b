#include "app/explaining/script/expectations.h"

#include "app/explaining/node_page/node_page.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/scenario/node_number.h"

namespace script {

std::string role_predicate(const sim::NodeView& node) {
  if (node.state == sim::NodeState::kDown)
    return "not " + scenario::print(scenario::Predicate{scenario::IsUp{node.id}});
  if (node.state == sim::NodeState::kHalted)
    return scenario::print(scenario::Predicate{scenario::IsHalted{node.id}});
  return scenario::print(scenario::Predicate{scenario::RoleIs{node.id, node.role}});
}

std::string value_predicate(const sim::NodeView& node, const std::string& key) {
  if (!analysis::has_known_store(node)) return "";
  scenario::ValueIs is{node.id, key, {}};
  if (const kv::Row* row = analysis::stored_row(node, key)) is.value = row->value;
  return scenario::print(scenario::Predicate{is});
}

std::string field_predicate(const sim::NodeView& node, explain::NodeField field) {
  using explain::NodeField;
  using scenario::Number;
  const auto has = [&node](Number number) {
    return scenario::print(scenario::Predicate{scenario::NumberIs{
        number, node.id, scenario::Comparison::kEqual, scenario::number_of(node, number)}});
  };
  switch (field) {
    case NodeField::kTerm:
      return has(Number::kTerm);
    case NodeField::kFirst:
      return has(Number::kFirst);
    case NodeField::kLast:
      return has(Number::kLast);
    case NodeField::kStoredTo:
      return has(Number::kDurable);
    case NodeField::kCommit:
      return has(Number::kCommit);
    case NodeField::kApplied:
      return has(Number::kApplied);
    case NodeField::kVote:
      return scenario::print(scenario::Predicate{scenario::VoteIs{node.id, node.vote}});
    case NodeField::kLeader:
    case NodeField::kTimer:
      break;
  }
  return "";
}

}  // namespace script
