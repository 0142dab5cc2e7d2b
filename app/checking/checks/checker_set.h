// All checks that run along with a cluster (docs/checks.md). A plain value, copied with it. Hand it
// every fact, and the view after every world event; it says what broke. The cost of a fact goes
// with what the fact says (entries appended or applied), not with the length of the logs.
#pragma once

#include <optional>
#include <vector>

#include "app/checking/checks/durability.h"
#include "app/checking/checks/elections.h"
#include "app/checking/checks/entry_matcher.h"
#include "app/checking/checks/liveness.h"
#include "app/checking/checks/logs.h"
#include "app/checking/checks/membership.h"
#include "app/checking/checks/model.h"
#include "app/checking/checks/outcomes.h"
#include "app/checking/checks/progress.h"
#include "app/checking/checks/state_machine.h"
#include "app/checking/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace check {

class CheckerSet {
 public:
  // REQUIRES: facts come in the order in which they were told, from the boot on.
  void on_fact(const sim::Fact& fact);
  void after_event(const sim::ClusterView& view);
  // In the order in which they are told; final once the event is over.
  const std::vector<Violation>& violations() const { return findings_.list(); }

  // A violation that somebody else found (linearizability, liveness).
  void add(Violation violation) { findings_.add(std::move(violation)); }
  // The vote of a fact of that kind counts, though neither a disk nor a reply tells it.
  void count_vote(const sim::Fact& fact) {
    elections_.voted(fact, fact.term, fact.core.peer, findings_);
  }
  void forget_vote(NodeId node, Term term) { elections_.forget_vote(node, term); }
  // `expect violation NAME`; nullopt: of every property.
  void expect(std::optional<Property> property) { findings_.expect(property); }
  // Takes all of that back.
  void expect_nothing() { findings_.expect_nothing(); }
  // Whether a property is among those that run along. Linearizability is not: it is decided on the
  // history, when asked.
  static bool covers(Property property) { return property != Property::kLinearizability; }
  // See StateMachineChecks.
  void without_replay() { state_machine_.without_replay(); }

 private:
  Model model_;
  ElectionChecks elections_;
  LogChecks logs_;
  StateMachineChecks state_machine_;
  MonotonicChecks monotonic_;
  DurabilityChecks durability_;
  DiskLogChecks disk_logs_;
  OutcomeChecks outcomes_;
  MembershipChecks membership_;
  LivenessChecks liveness_;
  Findings findings_;
};

}  // namespace check
