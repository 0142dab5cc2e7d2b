#include "app/addons/own_raft/core_check/resignation.h"
#include "raft/quorum.h"

namespace core_check {

bool ResignationWatch::hears_majority(const Leader& leader, sim::Instant now) const {
  // In a lab this is 150 ms, the shortest election timeout in the paper.
  constexpr sim::Duration kSilence = sim::ticks(5);
  std::size_t heard = 1;
  for (const auto& [node, at] : leader.heard) {
    if (now - at < kSilence) ++heard;
  }
  return now - leader.since < kSilence || heard >= raft::majority_of(nodes_);
}

void ResignationWatch::on_fact(const sim::Fact& fact) {
  using sim::FactKind;
  const bool leads = fact.role == raft::Role::kLeader;
  if (fact.kind == FactKind::kRole && leads && fact.term > last_led_) {
    leader_ = Leader{fact.node, fact.term, fact.at};
    last_led_ = fact.term;
  }
  if (!leader_ || fact.node != leader_->id) return;
  if (!hears_majority(*leader_, fact.at)) leader_->missed_majority = true;
  if (fact.kind == FactKind::kReceive && fact.content) {
    leader_->heard[fact.from.node] = fact.at;
    if (fact.content->term > leader_->term) leader_.reset();
  } else if (fact.kind == FactKind::kCrash) {
    leader_.reset();
  } else if (fact.kind == FactKind::kRole && !leads) {
    if (leader_->missed_majority) resigned_ = leader_->id;
    leader_.reset();
  }
}

}  // namespace core_check
