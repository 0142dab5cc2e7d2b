#include "app/simulation/session/world.h"

#include <optional>
#include <utility>

#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/decisions/recorder.h"
#include "app/simulation/session/halts.h"

namespace session {

std::vector<sim::Fact> start_facts(const sim::Cluster& booted) {
  std::vector<sim::Fact> facts;
  const sim::ClusterView view = booted.nodes_view();
  for (const sim::NodeView& node : view.nodes) {
    if (node.state != sim::NodeState::kUp && node.state != sim::NodeState::kHalted) continue;
    sim::Fact& fact = facts.emplace_back();
    fact.id = facts.size();
    fact.node = node.id;
    if (node.state == sim::NodeState::kHalted) {
      // The user's program failed to start.
      fact.kind = sim::FactKind::kHalt;
      fact.text = node.reason;
      continue;
    }
    fact.kind = sim::FactKind::kStart;
    for (raft::Index i = node.first; i <= node.last; i = raft::next_index(i)) {
      fact.entries.push_back(node.log->entry(i));
    }
    fact.base = node.snapshot_index;
    fact.base_term = node.snapshot_term;
    fact.config = node.config;
    fact.term = node.term;
    fact.vote = node.vote;
    fact.commit = node.commit;
    fact.applied = node.applied;
    fact.last = node.last;
  }
  return facts;
}

World::World(sim::Cluster booted) : World(std::move(booted), {}, {}) {
  if (!has_program_) checkers_.check_invariants(cluster_.config());
  for (const sim::Fact& fact : start_facts(cluster_)) World::on_fact(fact);
  check_halts();
}

World::World(sim::Cluster cluster, check::CheckerSet checkers, check::DifferenceFinder differences)
    : cluster_(std::move(cluster)),
      checkers_(std::move(checkers)),
      differences_(std::move(differences)),
      has_program_(cluster_.config().program != nullptr) {
  cluster_.set_fact_sink(this);
}

World::~World() = default;

void World::record_decisions(bool on) {
  if (on == (recorder_ != nullptr)) return;
  std::unique_ptr<decisions::Recorder> next =
      on ? std::make_unique<decisions::Recorder>() : nullptr;
  cluster_.watch(next.get());
  recorder_ = std::move(next);
}

void World::tell_decisions(std::function<void(const decisions::Segment&)> tell) {
  record_decisions(true);
  tell_decisions_ = std::move(tell);
}

const decisions::Segment* World::decided() const {
  return recorder_ ? &recorder_->event() : nullptr;
}

std::unique_ptr<World> World::clone() const {
  return std::unique_ptr<World>(new World(cluster_.clone(), checkers_, differences_));
}

void World::on_fact(const sim::Fact& fact) {
  checkers_.on_fact(fact);
  if (has_program_) differences_.on_fact(fact);
  if (fact.kind == sim::FactKind::kHalt) halts_.push_back(fact);
  if (recorder_) recorder_->on_fact(fact);
  if (observer_) observer_->on_fact(fact);
}

void World::check_halts() {
  for (const sim::Fact& halt : halts_) {
    auto violation = violation_of_halt(halt, cluster_.nodes_view(), checkers_.violations());
    if (violation) checkers_.add(*std::move(violation));
  }
  halts_.clear();
}

void World::check_event() {
  const sim::ClusterView& view = cluster_.nodes_view();
  if (recorder_) recorder_->end(position(), &view);
  if (recorder_ && tell_decisions_) tell_decisions_(recorder_->event());
  checkers_.after_event(view);
  if (has_program_) differences_.after_event(view);
  check_halts();
}

Status World::execute(const sim::Command& command) {
  const std::optional<sim::ClusterView> before =
      decisions::changes_network(command) ? std::optional(cluster_.view()) : std::nullopt;
  if (recorder_) recorder_->begin(command);
  RAFT_TRY(cluster_.execute(command));
  if (before) {
    const sim::ClusterView after = cluster_.view();
    if (recorder_) recorder_->compare(*before, after);
    if (analysis::intent_of(command) == analysis::Intent::kRepair)
      last_repair_ = analysis::repair_between(before->links, after.links);
  }
  checkers_.after_command(command, cluster_.config());
  check_event();
  return ok();
}

void World::step() {
  if (recorder_) recorder_->begin();
  cluster_.step();
  check_event();
}

std::uint64_t World::bytes_beyond(const World& before) const {
  return cluster_.bytes_beyond(before.cluster_);
}

}  // namespace session
