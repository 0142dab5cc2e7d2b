#include "app/simulation/analysis/convergence.h"

namespace analysis {
namespace {

Divergence::Kind divergence_at(const NodeView& leader, const NodeView& node) {
  using enum Divergence::Kind;
  const raft::ConfState& members = leader.config;
  const bool is_named = lists(members.voters, node.id) || lists(members.outgoing, node.id) ||
                        lists(members.learners, node.id) || lists(members.learners_next, node.id);
  if (!is_named || (!is_up(node) && node.state != sim::NodeState::kPaused)) return kNone;
  if (node.leader != leader.id) return kOtherLeader;
  if (node.last != leader.last) return kOtherLog;
  if (node.commit != node.last) return kUncommitted;
  if (node.applied != node.commit) return kUnapplied;
  return &node == &leader || *node.rows == *leader.rows ? kNone : kOtherRows;
}

}  // namespace

Divergence divergence_of(const ClusterView& view) {
  using enum Divergence::Kind;
  const NodeView* leader = view.node(view.leader);
  if (leader == nullptr) return {kNoLeader};
  for (const sim::RequestView& request : view.requests) {
    if (request.outcome == sim::Outcome::kPending) return {kOpenRequest, nullptr, request.id};
  }
  if (const auto kind = divergence_at(*leader, *leader); kind != kNone) return {kind, leader};
  for (const NodeView& node : view.nodes) {
    if (const auto kind = divergence_at(*leader, node); kind != kNone) return {kind, &node};
  }
  return {};
}

}  // namespace analysis
