#include "app/checking/experiment/known_faults.h"

#include <variant>

#include "app/checking/experiment/script.h"
#include "app/simulation/session/run_scenario.h"

namespace experiment {
namespace {

using words::phrase;

constexpr std::uint64_t kLastFaultyModel = 8;

bool reads_locally(const session::RecordedCommand& recorded) {
  if (const auto* request = recorded.as<sim::Request>())
    return request->read == sim::ReadMode::kLocal;
  const auto* workload = recorded.as<sim::Workload>();
  return workload != nullptr && workload->options.read == sim::ReadMode::kLocal;
}

bool is_explained(const session::Session& session, const check::Violation& violation) {
  if (session.cluster().config().program) return true;
  const bool wrong_answer = violation.property == check::Property::kLinearizability;
  for (const session::RecordedCommand& command : session.commands()) {
    if (command.at.events >= violation.event) break;
    if (voids_guarantees(command) || (wrong_answer && reads_locally(command))) return true;
  }
  return false;
}

words::Phrase way_to_new_rules(RulesFrom from) {
  if (from == RulesFrom::kOption) return phrase("leave out --rules");
  const words::Phrase edit = phrase("change the line “rules” to “rules {1}”", sim::kModelVersion);
  if (from == RulesFrom::kScenario) return edit;
  return phrase("write a scenario with “raftarium replay FILE --scenario OUT”, and {1}", edit);
}

}  // namespace

// A node notices rot and misdirected writes, so those keep the guarantees.
bool voids_guarantees(const session::RecordedCommand& recorded) {
  if (const auto* fault = recorded.as<sim::DiskFault>())
    return fault->kind == sim::DiskFaultKind::kLie;
  return recorded.parsed() && breaks_assumptions(*recorded.parsed());
}

words::Phrase known_faults_remark(std::uint64_t rules, RulesFrom from) {
  if (rules > kLastFaultyModel) return {};
  return phrase(
      "The rules of model {1} have known faults, which may have caused this violation. To play the "
      "new rules, {2}.",
      rules, way_to_new_rules(from));
}

words::Phrase known_faults_remark(const session::Session& session, RulesFrom from, bool stalled) {
  const check::Violation* violation = session::first_unexpected(session.violations());
  check::Violation stall;
  stall.property = check::Property::kLiveness;
  stall.event = session.position().events;
  if (violation == nullptr && stalled) violation = &stall;
  if (violation == nullptr || is_explained(session, *violation)) return {};
  return known_faults_remark(session::rules_of(session), from);
}

}  // namespace experiment
