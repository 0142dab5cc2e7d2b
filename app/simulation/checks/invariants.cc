#include "app/simulation/checks/invariants.h"

#include <algorithm>
#include <variant>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

// True for a mistake, and for a disk that loses a finished write without a trace.
bool breaks_rules(const sim::Command& command) {
  if (const auto* mistake = std::get_if<sim::SetMistake>(&command)) return mistake->on;
  if (const auto* crash = std::get_if<sim::Crash>(&command)) return crash->lose == sim::Lose::kDisk;
  const auto* fault = std::get_if<sim::DiskFault>(&command);
  return fault != nullptr &&
         (fault->kind == sim::DiskFaultKind::kLie || fault->kind == sim::DiskFaultKind::kMisdirect);
}

// Old runs keep their verdicts, unless they ask for these checks.
bool is_reported_under(const sim::ClusterConfig& config) {
  return config.check_invariants || sim::since::kInvariantsAreChecked.in(config.rules);
}

// Returns true if there is a change of members among the entries.
bool add_changes(const std::vector<raft::EntryPtr>& entries, std::vector<Index>& changes) {
  const std::size_t before = changes.size();
  for (const raft::EntryPtr& entry : entries) {
    if (entry->type != raft::EntryType::kNormal) changes.push_back(entry->index);
  }
  return changes.size() > before;
}

FactNote commit_note(const Source& source, Index index, Term term) {
  return note_of(source,
                 phrase("{1} commits {2} in term {3}", source.node, entry_name(index, {}), term));
}

// Adds a violation that the view shows, and no single fact.
void add(Property property, const sim::ClusterView& view, const Phrase& text, FactNote earlier,
         NodeId node, Findings& findings) {
  const std::vector<NodeId> nodes{node, earlier.node};
  findings.add({property, view.position.events, view.position.at, text, std::move(earlier),
                FactNote{0, node, view.position.at, text}, nodes});
}

}  // namespace

void InvariantChecks::start(const sim::ClusterConfig& config) {
  on_ = validates_changes(config);
  reports_ = is_reported_under(config);
}

void InvariantChecks::after_command(const sim::Command& command, const sim::ClusterConfig& config) {
  reports_ = is_reported_under(config);
  // The harm may outlast its cause, so no check starts again.
  if (breaks_rules(command)) on_ = false;
  if (sim::is_one_of<sim::SetOption>(command) && !validates_changes(config)) on_ = false;
  // A paused node's clock stands still. Any `clock` delays the next tick, even with the same rate.
  if (sim::is_one_of<sim::Pause, sim::SetClock>(command)) clocks_agree_ = false;
}

void InvariantChecks::on_fact(const sim::Fact& fact, Findings& reported) {
  using sim::FactKind;
  if (!on_) return;
  Findings& findings = reports_ ? reported : unreported_;
  if (is_start(fact.kind)) {
    damages_.erase(fact.node);
    add_changes(fact.entries, changes_[fact.node] = {});
    if (fact.commit > highest_.index) highest_ = {fact.commit, fact.term, source_of(fact)};
  } else if (fact.kind == FactKind::kCommit) {
    const Commit commit{fact.commit, fact.term, source_of(fact)};
    if (commit.index > highest_.index) highest_ = commit;
    if (fact.role == Role::kLeader && commit.term > newest_.term) newest_ = commit;
  } else if (fact.kind == FactKind::kAppend && !fact.entries.empty()) {
    refilled(fact.node, {fact.entries.back()->index, fact.entries.back()->term});
  } else if (fact.kind == FactKind::kSnapshot) {
    refilled(fact.node, {fact.core.index, fact.core.term});
  } else if (fact.kind == FactKind::kDurable && !fact.entries.empty()) {
    stored(fact, findings);
  } else if (fact.kind == FactKind::kRequest) {
    requested(fact, findings);
  }
}

void InvariantChecks::refilled(NodeId node, raft::LogEnd reached) {
  const auto damage = damages_.find(node);
  if (damage != damages_.end() && raft::ends_damage(damage->second.lost, reached))
    damage->second.is_refilled = true;
}

void InvariantChecks::stored(const sim::Fact& write, Findings& findings) {
  const raft::LogEnd end{write.entries.back()->index, write.entries.back()->term};
  const auto damage = damages_.find(write.node);
  if (damage != damages_.end() && raft::ends_damage(damage->second.lost, end))
    damage->second.stored_end = end.index;

  std::vector<Index>& changes = changes_[write.node];
  while (!changes.empty() && changes.back() >= write.entries.front()->index) changes.pop_back();
  // The stored commit index never falls, so only a write with a change can break the invariant.
  if (!add_changes(write.entries, changes) || changes.size() < 2) return;
  const Index commit = std::max(write.durable_commit, write.durable_applied);
  const Index older = changes[changes.size() - 2];
  if (older <= commit) return;
  findings.add(Property::kMembership, write,
               phrase("the disk of {1} has two changes of members, entries {2} and {3}, above its "
                      "commit index {4}; after a crash, {1} could campaign with outdated members",
                      write.node, older, changes.back(), commit),
               {}, {write.node});
}

void InvariantChecks::requested(const sim::Fact& fact, Findings& findings) {
  const auto* ending = std::get_if<sim::Ending>(&fact.detail);
  if (ending == nullptr) {
    if (fact.text == "read-index") reads_[fact.message] = highest_;
    return;
  }
  const auto read = reads_.extract(fact.message);
  if (read.empty() || ending->outcome != sim::Outcome::kOk) return;
  const Commit& before = read.mapped();
  if (fact.read_index >= before.index) return;
  findings.add(
      Property::kLinearizability, fact,
      phrase("r{1} got the read index {2}, although {3} had committed entry {4} before r{1} began",
             fact.message, fact.read_index, before.source.node, before.index),
      commit_note(before.source, before.index, before.term), {before.source.node});
}

void InvariantChecks::after_event(const sim::ClusterView& view, const Model& model,
                                  Findings& reported) {
  if (!on_) return;
  Findings& findings = reports_ ? reported : unreported_;
  for (const sim::NodeView& node : view.nodes) {
    if (node.state != sim::NodeState::kUp) continue;
    if (node.holds_lease && node.term < newest_.term) check_lease(view, node, findings);
    if (node.damage || !damages_.empty()) check_damage(view, node, model, findings);
  }
}

void InvariantChecks::check_lease(const sim::ClusterView& view, const sim::NodeView& leader,
                                  Findings& findings) {
  if (!clocks_agree_ || leader.term <= reported_lease_) return;
  reported_lease_ = leader.term;
  add(Property::kLeaderCompleteness, view,
      phrase("{1}, leader of term {2}, holds a lease, although {3} has committed entry {4} in term "
             "{5}",
             leader.id, leader.term, newest_.source.node, newest_.index, newest_.term),
      commit_note(newest_.source, newest_.index, newest_.term), leader.id, findings);
}

void InvariantChecks::check_damage(const sim::ClusterView& view, const sim::NodeView& node,
                                   const Model& model, Findings& findings) {
  const auto known = damages_.find(node.id);
  if (known == damages_.end()) {
    if (!node.damage) return;
    const NodeModel& started = model.node(node.id);
    damages_[node.id] = {{node.damage->end, node.damage->end_term}, started.durable_source};
    return refilled(node.id, {started.log.last(), started.log.term_at(started.log.last())});
  }
  const Damage damage = known->second;
  if (node.damage && damage.stored_end.value == 0) return;
  known->second.is_reported = true;
  if (!node.damage) damages_.erase(known);
  if (damage.is_reported || (!node.damage && damage.is_refilled)) return;
  const Phrase lost = entry_name(damage.lost.index, damage.lost.term);
  add(Property::kDiskLogMatching, view,
      node.damage
          ? phrase(
                "{1} still treats its log as damaged up to {2}, although it has stored entry {3}",
                node.id, lost, damage.stored_end)
          : phrase("{1} treats its damaged log as whole, although it ends at entry {2}, before the "
                   "lost {3}",
                   node.id, node.last, lost),
      note_of(damage.found, phrase("the log of {1} is damaged up to {2}", node.id, lost)), node.id,
      findings);
}

}  // namespace check
