// All checks that run along with a cluster (docs/checks.md). The set needs every fact, and the view
// after every world event. It collects the violations and is copied with the cluster. The time to
// check a fact depends on the entries in that fact, and not on the length of the logs.
#pragma once

#include <optional>
#include <vector>

#include "app/simulation/checks/durability.h"
#include "app/simulation/checks/elections.h"
#include "app/simulation/checks/invariants.h"
#include "app/simulation/checks/liveness.h"
#include "app/simulation/checks/logs.h"
#include "app/simulation/checks/membership.h"
#include "app/simulation/checks/model.h"
#include "app/simulation/checks/outcomes.h"
#include "app/simulation/checks/progress.h"
#include "app/simulation/checks/state_machine.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace check {

class CheckerSet {
 public:
  // REQUIRES: facts arrive in order, starting at the boot.
  void on_fact(const sim::Fact& fact);
  void after_event(const sim::ClusterView& view);
  // Switches on the checks of invariants.h.
  void check_invariants(const sim::ClusterConfig& config) { invariants_.start(config); }
  // Those checks need every command, before after_event().
  void after_command(const sim::Command& command, const sim::ClusterConfig& config) {
    invariants_.after_command(command, config);
  }
  // Sorted by event, then by property. The list is final once the event is over.
  const std::vector<Violation>& violations() const { return findings_.list(); }

  // These let the extra checks for traces (trace_causes.h) share the model and the findings.
  const Model& model() const { return model_; }
  Findings& findings() { return findings_; }
  // Adds a violation that was found elsewhere, for example by the linearizability check.
  void add(Violation violation) { findings_.add(std::move(violation)); }
  // Records the vote in a kVote fact as final, although no disk write or reply shows it.
  void count_vote(const sim::Fact& fact) {
    elections_.voted(fact, fact.term, fact.core.peer, findings_);
  }
  void forget_vote(NodeId node, Term term) { elections_.forget_vote(node, term); }
  // Implements `expect violation NAME`. nullopt means every property.
  void expect(std::optional<Property> property) { findings_.expect(property); }
  // Undoes all calls of expect().
  void expect_nothing() { findings_.expect_nothing(); }
  // Compares applied entries without executing them.
  void without_replay() { state_machine_.without_replay(); }

 private:
  Model model_;
  ElectionChecks elections_;
  LogChecks logs_;
  StateMachineChecks state_machine_;
  MonotonicChecks monotonic_;
  DurabilityChecks durability_;
  OutcomeChecks outcomes_;
  MembershipChecks membership_;
  InvariantChecks invariants_;
  LivenessChecks liveness_;
  Findings findings_;
};

}  // namespace check
