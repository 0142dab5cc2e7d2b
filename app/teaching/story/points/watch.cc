#include "app/teaching/story/points/watch.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/nodes.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {
namespace {

bool concerns_finders(const sim::Fact& fact) {
  using enum sim::FactKind;
  if (fact.kind == kReceive)
    return analysis::is_vote_type(fact.message_type) || fact.from.client != 0;
  if (fact.kind == kNote) return !fact.has_core;
  return fact.kind != kSend && fact.kind != kDrop && fact.kind != kDuplicate;
}

bool may_change_faults(const sim::Fact& fact) {
  using enum sim::FactKind;
  return fact.kind == kCrash || fact.kind == kHalt || fact.kind == kRole;
}

}  // namespace

Sighting& Sighting::rests_on(const Absence& absence) {
  if (absence.fault != PointFault::kNone) faults.push_back(&absence);
  point.leader_failed = point.leader_failed || absence.led.value != 0;
  return *this;
}

Sighting& Sighting::is_about(const LoggedWrite* write) {
  if (write == nullptr) return *this;
  point.key = write->key;
  point.write = write->label;
  if (point.index.value == 0) point.index = write->id.index;
  if (point.request == 0) point.request = write->request;
  return *this;
}

sim::Position Sighting::since() const {
  sim::Position first = point.begins;
  for (const Absence* fault : faults) {
    if (fault->since.events < first.events) first = fault->since;
  }
  return first;
}

void Watch::look(session::Session& session) {
  news_.clear();
  if (std::exchange(session_, &session) == nullptr) {
    for (const auto start :
         {watch_elections, watch_writes, watch_recoveries, watch_clients, watch_members})
      start(*this);
    failures_ = violation_finder(*this);
  }
  const session::RecordedCommand* given = session.command_at(now().events);
  if (given != nullptr && given->parsed()) memory_.note_command(*given->parsed(), now());
  const std::size_t violations = session.violations().size();
  const bool violates = std::exchange(violations_, violations) != violations;
  const bool pulse = given != nullptr || violates || now().at >= next_pulse_ ||
                     std::any_of(facts_.begin(), facts_.end(), may_change_faults);
  std::vector<NodeId> back;
  if (pulse) back = memory_.note_faults(view());
  for (const sim::Fact& fact : facts_) {
    memory_.note_fact(fact, session);
    if (concerns_finders(fact)) show(fact);
  }
  facts_.clear();
  if (is_sound_) close_follow_ups_.remove_if([](FollowUp& one) { return one(); });
  if (!pulse) return;
  next_pulse_ = now().at + sim::ticks(1);
  returned_ = std::move(back);
  show_empty_note();
  returned_.clear();
}

void Watch::finish() {
  news_.clear();
  over_ = true;
  show_empty_note();
}

void Watch::show_empty_note() {
  memory_.note_fact(empty_note_, *session_);
  show(empty_note_);
}

void Watch::show(const sim::Fact& fact) {
  fact_ = &fact;
  is_sound_ = failures_() && is_sound_;
  find_halt(*this);
  if (is_sound_) {
    for (const auto& finder : finders_) finder();
    for (auto one = follow_ups_.begin(); one != follow_ups_.end();)
      one = (*one)() ? follow_ups_.erase(one) : std::next(one);
  }
  // This keeps the cost of a fact constant, however much a long run leaves open.
  constexpr std::size_t kMostFollowUps = 128;
  while (follow_ups_.size() > kMostFollowUps) follow_ups_.pop_front();
  fact_ = &empty_note_;
}

bool Watch::wins() const {
  return becomes(raft::Role::kLeader) && memory_.leadership.node == fact_->node &&
         analysis::leads(node(fact_->node));
}

const sim::RequestView* Watch::answered() const {
  const bool ends = std::holds_alternative<sim::Ending>(fact_->detail);
  return ends && fact_->client < sim::kFirstWorkloadClient ? &request(fact_->message) : nullptr;
}

bool Watch::is_first(PointKind kind, std::uint64_t occasion, NodeId at) {
  return occasions_.emplace(kind, occasion, at).second;
}

Sighting& Watch::add(Point point, Intention intention) {
  point.seen = point.ends = now();
  const Leadership &newest = memory_.leadership, &former = memory_.former;
  const Candidacy candidacy = memory_.candidacy_of(newest.node);
  point.won_at_once = newest.term.value <= former.term.value + 1;
  point.won_by_command = point.node != raft::kNoNode && point.node == former.node &&
                         candidacy.term == newest.term && candidacy.commanded &&
                         candidacy.healthy_leader == raft::kNoNode;
  sightings_.push_back({std::move(point), intention});
  news_.push_back(&sightings_.back().point);
  return sightings_.back();
}

void Watch::add_sequel(Sighting& sighting, Sequel::Kind kind, std::string value) {
  sighting.point.sequels.push_back({kind, now(), std::move(value)});
  sighting.point.ends = now();
  news_.push_back(&sighting.point);
}

void Watch::follow(FollowUp follow_up) { follow_ups_.push_back(std::move(follow_up)); }

}  // namespace story::points
