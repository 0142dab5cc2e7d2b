#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "app/simulation/analysis/convergence.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/scenario/predicate.h"

namespace scenario {
namespace {

bool runs(const sim::NodeView& node) {
  return node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
}

bool leads(const sim::NodeView& node) { return runs(node) && node.role == sim::RoleName::kLeader; }

bool any_leader(const sim::ClusterView& view) {
  return std::any_of(view.nodes.begin(), view.nodes.end(), leads);
}

bool output_matches(const ExpectedOutput& expected, const sim::RequestView& request) {
  const bool boolean = request.request.operation == sim::Operation::kCas ||
                       request.request.operation == sim::Operation::kDelete;
  if (std::holds_alternative<AnyOutput>(expected)) return true;
  if (!request.has_output) return false;
  if (std::holds_alternative<AbsentOutput>(expected)) return !request.output;
  if (!request.output) return false;
  if (const bool* flag = std::get_if<bool>(&expected)) {
    return boolean && *request.output == (*flag ? "true" : "false");
  }
  return !boolean && *request.output == std::get<std::string>(expected);
}

const sim::ProgressView* find_progress(const sim::ClusterView& view, NodeId leader,
                                       NodeId follower) {
  const sim::NodeView* node = view.node(leader);
  if (!node) return nullptr;
  for (const sim::ProgressView& progress : node->progress) {
    if (progress.node == follower) return &progress;
  }
  return nullptr;
}

struct Evaluator {
  const sim::ClusterView& view;

  bool operator()(const LeaderIs& p) const {
    if (p.node == raft::kNoNode) return any_leader(view);
    const sim::NodeView* node = view.node(p.node);
    return node && leads(*node);
  }
  bool operator()(const NoLeader&) const { return !any_leader(view); }
  bool operator()(const RoleIs& p) const {
    const sim::NodeView* node = view.node(p.node);
    return node && node->role == p.role;
  }
  bool operator()(const IsUp& p) const {
    const sim::NodeView* node = view.node(p.node);
    return node && node->state != sim::NodeState::kDown;
  }
  bool operator()(const IsHalted& p) const {
    const sim::NodeView* node = view.node(p.node);
    return node && node->state == sim::NodeState::kHalted;
  }
  bool operator()(const NumberIs& p) const {
    const auto left = number_of(view, p.own()), right = compared_number(view, p);
    return left && right && compare(*left, p.comparison, *right);
  }
  bool operator()(const VoteIs& p) const {
    const sim::NodeView* node = view.node(p.node);
    return node && node->vote == p.vote;
  }
  bool operator()(const LogIs& p) const {
    const sim::NodeView* node = view.node(p.node);
    if (!node || number_of(*node, Number::kLength) != p.entries.size()) return false;
    raft::Index at = node->first;
    for (const auto& [index, term] : p.entries) {
      if (index != at || node->log->entry(at)->term != term) return false;
      at = raft::next_index(at);
    }
    return true;
  }
  bool operator()(const ValueIs& p) const {
    const sim::NodeView* node = view.node(p.node);
    if (!node) return false;
    const auto row = node->rows->find(p.key);
    if (row == node->rows->end()) return !p.value;
    return p.value && row->second.value == *p.value;
  }
  bool operator()(const ResultIs& p) const {
    for (const sim::RequestView& request : view.requests) {
      if (request.id != p.request) continue;
      if (request.outcome != p.outcome) return false;
      if (p.outcome == sim::Outcome::kRefused) return request.reason == p.reason;
      return p.outcome != sim::Outcome::kOk || output_matches(p.output, request);
    }
    return false;
  }
  bool operator()(const InFlightIs& p) const {
    return compare(count_in_flight(view, p), p.comparison, p.value);
  }
  bool operator()(const ProgressIs& p) const {
    const sim::ProgressView* progress = find_progress(view, p.leader, p.follower);
    return progress && progress->progress.state == p.state;
  }
  bool operator()(const SnapshotsAre& p) const {
    return compare(snapshots_begun(view, p.from, p.to), p.comparison, p.value);
  }
  bool operator()(const DisksAre& p) const {
    return compare(count_disks(view, p.index, p.term), p.comparison, p.value);
  }
  bool operator()(const IsCommitted& p) const {
    const raft::Term term = analysis::committed_term(view, p.index);
    return term.value != 0 && (p.term.value == 0 || p.term == term);
  }
  bool operator()(const PeersAre& p) const {
    return view.node(p.node) != nullptr &&
           compare(count_peers(view, p.node), p.comparison, p.value);
  }
  bool operator()(const VotersAre& p) const {
    const raft::ConfState* config = view.members();
    return config && config->voters == p.voters;
  }
  bool operator()(const Converged&) const {
    return analysis::divergence_of(view).kind == analysis::Divergence::Kind::kNone;
  }
  bool operator()(const Not& p) const { return !evaluate(*p.operand, view); }
  bool operator()(const And& p) const {
    return std::all_of(p.operands.begin(), p.operands.end(),
                       [this](const PredicatePtr& operand) { return evaluate(*operand, view); });
  }
  bool operator()(const Or& p) const {
    return std::any_of(p.operands.begin(), p.operands.end(),
                       [this](const PredicatePtr& operand) { return evaluate(*operand, view); });
  }
};

}  // namespace

std::uint64_t number_of(const sim::NodeView& node, Number number) {
  switch (number) {
    case Number::kTerm:
      return node.term.value;
    case Number::kCommit:
      return node.commit.value;
    case Number::kApplied:
      return node.applied.value;
    case Number::kFirst:
      return node.first.value;
    case Number::kLast:
      return node.last.value;
    case Number::kDurable:
      return node.durable.value;
    case Number::kLength:
      return node.last < node.first ? 0 : node.last.value - node.first.value + 1;
    case Number::kMatch:
    case Number::kNext:
      break;
  }
  return 0;
}

std::optional<std::uint64_t> number_of(const sim::ClusterView& view, const Operand& operand) {
  const sim::NodeView* node = view.node(operand.node);
  if (node != nullptr && !needs_follower(operand.number)) return number_of(*node, operand.number);
  const sim::ProgressView* known = find_progress(view, operand.node, operand.follower);
  if (known == nullptr) return std::nullopt;
  // An own core that reports nothing of this follower has only the defaults.
  if (view.config.program != nullptr && !known->progress.recently_active) return std::nullopt;
  // No next is 0, so an own core has left it out.
  if (operand.number == Number::kNext && known->progress.next.value == 0) return std::nullopt;
  return (operand.number == Number::kMatch ? known->progress.match : known->progress.next).value;
}

std::optional<std::uint64_t> compared_number(const sim::ClusterView& view, const NumberIs& is) {
  return is.other ? number_of(view, *is.other) : is.value;
}

bool compare(std::uint64_t left, Comparison comparison, std::uint64_t right) {
  switch (comparison) {
    case Comparison::kEqual:
      return left == right;
    case Comparison::kNotEqual:
      return left != right;
    case Comparison::kLess:
      return left < right;
    case Comparison::kAtMost:
      return left <= right;
    case Comparison::kMore:
      return left > right;
    case Comparison::kAtLeast:
      return left >= right;
  }
  return false;
}

bool evaluate(const Predicate& predicate, const sim::ClusterView& view) {
  return std::visit(Evaluator{view}, predicate.what);
}

std::uint64_t count_in_flight(const sim::ClusterView& view, const InFlightIs& p) {
  const sim::MessagePattern pattern{p.type, p.from, p.to};
  std::uint64_t count = 0;
  // As a `snapshot`, all chunks of one snapshot on one link count once.
  std::set<std::tuple<NodeId, NodeId, raft::Index>> snapshots;
  for (const sim::MessageView& m : view.messages) {
    if (!pattern.matches(m.type, m.from, m.to)) continue;
    if (p.type == "snapshot" && m.type != p.type && m.snapshot != nullptr) {
      snapshots.emplace(m.from.node, m.to.node, m.snapshot->index);
    } else {
      ++count;
    }
  }
  return count + snapshots.size();
}

std::uint64_t snapshots_begun(const sim::ClusterView& view, NodeId from, NodeId to) {
  std::uint64_t count = 0;
  for (const auto& begun : view.snapshots) {
    const bool fits =
        (from == raft::kNoNode || from == begun.from) && (to == raft::kNoNode || to == begun.to);
    if (fits) count += begun.count;
  }
  return count;
}

std::uint64_t count_peers(const sim::ClusterView& view, NodeId node) {
  const auto is_peer = [&](const sim::NodeView& other) {
    return other.id != node && !analysis::has_cut(view, node, other.id);
  };
  return static_cast<std::uint64_t>(std::count_if(view.nodes.begin(), view.nodes.end(), is_peer));
}

std::uint64_t count_disks(const sim::ClusterView& view, raft::Index index, raft::Term term) {
  if (term.value != 0) return analysis::holders_of(view, {index, term}).stored.size();
  std::size_t most = 0;
  for (const sim::NodeView& node : view.nodes) {
    const analysis::EntryId own{index, analysis::term_at(view, node, index)};
    most = std::max(most, analysis::holders_of(view, own).stored.size());
  }
  return most;
}

}  // namespace scenario
