#include "app/simulation/scenario/impossible.h"

#include <cstdint>
#include <initializer_list>
#include <utility>
#include <variant>
#include <vector>

#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/words/error.h"
#include "kv/command.h"
#include "raft/node_name.h"

namespace scenario {

using words::phrase;
using words::Phrase;

namespace {

// The value that a predicate always has, and the reason.
struct Constant {
  bool value = false;
  Phrase why;
};
using MaybeConstant = std::optional<Constant>;

class ConstantFinder {
 public:
  explicit ConstantFinder(const sim::ClusterView* cluster) : cluster_(cluster) {}

  MaybeConstant find(const Predicate& predicate) const { return std::visit(*this, predicate.what); }

  MaybeConstant operator()(const LeaderIs& p) const { return false_if(missing({p.node})); }
  MaybeConstant operator()(const NoLeader& /*p*/) const { return std::nullopt; }
  MaybeConstant operator()(const RoleIs& p) const { return false_if(missing({p.node})); }
  MaybeConstant operator()(const IsUp& p) const { return false_if(missing({p.node})); }
  MaybeConstant operator()(const IsHalted& p) const { return false_if(missing({p.node})); }
  MaybeConstant operator()(const NumberIs& p) const {
    for (const Operand& side : {p.own(), p.other.value_or(p.own())}) {
      if (auto constant = no_progress(side.node, side.follower)) return constant;
    }
    if (p.other)
      return false_unless(p.other != p.own() || compare(0, p.comparison, 0),
                          phrase("both sides are the same value"));
    if (p.number != Number::kFirst) return below_zero(p);
    return false_unless(is_possible(p, 1, UINT64_MAX), phrase("a log's first index is at least 1"));
  }
  MaybeConstant operator()(const VoteIs& p) const { return false_if(missing({p.node, p.vote})); }
  MaybeConstant operator()(const LogIs& p) const {
    for (std::size_t i = 0; i < p.entries.size(); ++i) {
      const raft::Index index = p.entries[i].first;
      if (index.value == 0) return false_if(phrase("a log's first index is at least 1"));
      if (i > 0 && index != raft::next_index(p.entries[i - 1].first)) {
        return false_if(phrase("a log has no gaps, so name every entry in order"));
      }
    }
    return false_if(missing({p.node}));
  }
  MaybeConstant operator()(const ValueIs& p) const {
    if (p.value && p.key.size() > kv::kMaxKeyBytes) {
      return false_if(phrase("a key has at most {1} bytes", kv::kMaxKeyBytes));
    }
    return false_if(missing({p.node}));
  }
  MaybeConstant operator()(const ResultIs& p) const {
    const bool made = cluster_ == nullptr || p.request <= cluster_->requests.size();
    return false_unless(made, phrase("there is no request r{1}", p.request));
  }
  MaybeConstant operator()(const InFlightIs& p) const {
    const Phrase why = sim::MessagePattern{p.type, p.from, p.to}.why_impossible();
    return zero_if(p, why.empty() ? missing({p.from.node, p.to.node}) : why);
  }
  MaybeConstant operator()(const ProgressIs& p) const { return no_progress(p.leader, p.follower); }
  MaybeConstant operator()(const SnapshotsAre& p) const {
    const bool itself = p.from == p.to && p.from != raft::kNoNode;
    return zero_if(p,
                   itself ? phrase("a node sends no snapshot to itself") : missing({p.from, p.to}));
  }
  MaybeConstant operator()(const DisksAre& p) const {
    const std::uint64_t most = cluster_ == nullptr ? sim::kMaxNodes : cluster_->nodes.size();
    return false_unless(is_possible(p, 0, most), phrase("0 to {1} disks can hold an entry", most));
  }
  MaybeConstant operator()(const IsCommitted& /*p*/) const { return std::nullopt; }
  MaybeConstant operator()(const PeersAre& p) const {
    if (auto constant = false_if(missing({p.node}))) return constant;
    return below_zero(p);
  }
  MaybeConstant operator()(const VotersAre& p) const {
    for (const NodeId voter : p.voters) {
      if (auto constant = false_if(missing({voter}))) return constant;
    }
    return false_unless(!p.voters.empty(), phrase("a cluster has at least one voter"));
  }
  MaybeConstant operator()(const Converged& /*p*/) const { return std::nullopt; }
  MaybeConstant operator()(const Not& p) const {
    MaybeConstant constant = find(*p.operand);
    if (constant) constant->value = !constant->value;
    return constant;
  }
  MaybeConstant operator()(const And& p) const { return chain(p.operands, false); }
  MaybeConstant operator()(const Or& p) const { return chain(p.operands, true); }

 private:
  static MaybeConstant false_if(Phrase why) {
    if (why.empty()) return std::nullopt;
    return Constant{false, std::move(why)};
  }

  static MaybeConstant false_unless(bool possible, const Phrase& why) {
    return possible ? std::nullopt : false_if(why);
  }

  // Returns true if the comparison holds for some number from `low` to `high`.
  template <class Compared>
  static bool is_possible(const Compared& p, std::uint64_t low, std::uint64_t high) {
    if (p.comparison == Comparison::kEqual) return low <= p.value && p.value <= high;
    return compare(low, p.comparison, p.value) || compare(high, p.comparison, p.value);
  }

  template <class Compared>
  static MaybeConstant below_zero(const Compared& p) {
    const bool below = p.comparison == Comparison::kLess && p.value == 0;
    return false_unless(!below, phrase("no number is below 0"));
  }

  // Handles a count. If `why` is not empty, it says why the count is always 0.
  template <class Compared>
  static MaybeConstant zero_if(const Compared& p, Phrase why) {
    if (why.empty()) return below_zero(p);
    return Constant{compare(0, p.comparison, p.value), std::move(why)};
  }

  // Names the first of these nodes that never exists. Empty if all do.
  Phrase missing(std::initializer_list<NodeId> nodes) const {
    for (const NodeId node : nodes) {
      if (cluster_ == nullptr || node == raft::kNoNode || cluster_->node(node) != nullptr) continue;
      return phrase("there is no node {1}", raft::node_name(node));
    }
    return {};
  }

  MaybeConstant no_progress(NodeId leader, NodeId follower) const {
    return false_if(leader == follower ? phrase("a leader keeps progress only for the other nodes")
                                       : missing({leader, follower}));
  }

  // One operand with the value `decisive` decides the chain. Otherwise all must be constant.
  MaybeConstant chain(const std::vector<PredicatePtr>& operands, bool decisive) const {
    MaybeConstant last;
    bool all = true;
    for (const PredicatePtr& operand : operands) {
      last = find(*operand);
      if (last && last->value == decisive) return last;
      all = all && last;
    }
    return all ? last : std::nullopt;
  }

  const sim::ClusterView* cluster_;
};

}  // namespace

std::optional<Phrase> why_never(const Predicate& predicate, bool wanted,
                                const sim::ClusterView* cluster) {
  const MaybeConstant constant = ConstantFinder(cluster).find(predicate);
  if (!constant || constant->value == wanted) return std::nullopt;
  return constant->why;
}

Result<Predicate> parse_goal(std::string_view text) {
  RAFT_TRY_ASSIGN(Predicate goal, parse_predicate(text));
  if (const auto why = why_never(goal, true)) {
    return words::invalid(phrase("this can never be true: {1}", *why));
  }
  return goal;
}

}  // namespace scenario
