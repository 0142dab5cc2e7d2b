#include "app/simulation/checks/checker_set.h"

#include "raft/node_name.h"

namespace check {

void CheckerSet::on_fact(const sim::Fact& fact) {
  if (std::holds_alternative<sim::DiskLost>(fact.detail)) {
    findings_.note_fault("crash " + raft::node_name(fact.node) + " lose=disk");
  }
  if (fact.kind == sim::FactKind::kCommand && fact.node != raft::kNoNode) {
    findings_.note_fault("disk " + raft::node_name(fact.node) + " " + fact.text);
  }
  elections_.on_fact(fact, model_, findings_);
  logs_.on_fact(fact, model_, findings_);
  state_machine_.on_fact(fact, model_, findings_);
  monotonic_.on_fact(fact, model_, findings_);
  durability_.on_fact(fact, model_, findings_);
  outcomes_.on_fact(fact, findings_);
  membership_.on_fact(fact, model_, findings_);
  invariants_.on_fact(fact, findings_);
  liveness_.on_fact(fact);
  model_.update(fact);
}

void CheckerSet::after_event(const sim::ClusterView& view) {
  if (view.changed_nodes != 0) {
    state_machine_.after_event(view, model_, findings_);
    monotonic_.after_event(view, findings_);
    invariants_.after_event(view, model_, findings_);
  }
  liveness_.after_event(view, findings_);
}

}  // namespace check
