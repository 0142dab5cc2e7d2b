// Describes the values that a predicate tests. A failed `expect` prints them after "but".
#include <set>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/convergence_words.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

constexpr std::uint64_t kMostEntries = 20;

std::string name_or_none(NodeId node) {
  return node == raft::kNoNode ? "none" : raft::node_name(node);
}

std::string node_state(const sim::NodeView& node) {
  return name_or_none(node.id) + " is " + std::string(sim::node_state_name(node.state));
}

std::string leaders_text(const sim::ClusterView& view) {
  std::string out;
  for (const sim::NodeView& node : view.nodes) {
    if (node.role != sim::RoleName::kLeader) continue;
    out += (out.empty() ? "" : ", ") + name_or_none(node.id) + " leads term " +
           std::to_string(node.term.value);
  }
  return out.empty() ? "there is no leader" : out;
}

std::string log_text(const sim::NodeView& node) {
  if (node.last < node.first) return name_or_none(node.id) + " holds no entry";
  std::string out = name_or_none(node.id) + " holds";
  std::uint64_t shown = 0;
  for (raft::Index at = node.first; at <= node.last; at = raft::next_index(at)) {
    if (++shown > kMostEntries) return out + " … up to " + std::to_string(node.last.value);
    out += " " + std::to_string(at.value) + ":" + std::to_string(node.log->entry(at)->term.value);
  }
  return out;
}

std::string request_text(const sim::RequestView& request) {
  std::string out =
      "r" + std::to_string(request.id) + " is " + std::string(sim::outcome_name(request.outcome));
  if (!request.reason.empty()) out += " " + request.reason;
  if (request.has_output) {
    out += " " + (request.output ? printed_value(*request.output) : std::string("absent"));
  }
  return out;
}

std::string convergence_text(const sim::ClusterView& view) {
  const std::string stopped = stopped_majority_words(view).english();
  return (stopped.empty() ? "" : stopped + ", and ") + convergence_words(view).english();
}

// Describes each simple predicate. For `and` and `or`, it joins the descriptions without
// duplicates.
struct Explainer {
  const sim::ClusterView& view;

  // Calls `say` with the node, or reports that the node does not exist.
  template <class Say>
  std::string of(NodeId id, Say say) const {
    const sim::NodeView* node = view.node(id);
    return node ? say(*node) : "there is no " + name_or_none(id);
  }

  std::string operator()(const LeaderIs&) const { return leaders_text(view); }
  std::string operator()(const NoLeader&) const { return leaders_text(view); }
  std::string operator()(const RoleIs& p) const {
    return of(p.node, [](const sim::NodeView& node) {
      return "the role of " + name_or_none(node.id) + " is " +
             std::string(sim::role_name(node.role));
    });
  }
  std::string operator()(const IsUp& p) const { return of(p.node, node_state); }
  std::string operator()(const IsHalted& p) const { return of(p.node, node_state); }
  std::string operator()(const NumberIs& p) const {
    return of(p.node, [&](const sim::NodeView& node) {
      return std::string(number_text(p.number)) + " of " + name_or_none(node.id) + " is " +
             std::to_string(number_of(node, p.number));
    });
  }
  std::string operator()(const VoteIs& p) const {
    return of(p.node, [](const sim::NodeView& node) {
      return "the vote of " + name_or_none(node.id) + " is " + name_or_none(node.vote);
    });
  }
  std::string operator()(const LogIs& p) const { return of(p.node, log_text); }
  std::string operator()(const ValueIs& p) const {
    return of(p.node, [&](const sim::NodeView& node) {
      const auto row = node.rows->find(p.key);
      return printed_value(p.key) + " on " + name_or_none(node.id) + " is " +
             (row == node.rows->end() ? std::string("absent") : printed_value(row->second.value));
    });
  }
  std::string operator()(const ResultIs& p) const {
    for (const sim::RequestView& request : view.requests) {
      if (request.id == p.request) return request_text(request);
    }
    return "there is no request r" + std::to_string(p.request);
  }
  std::string operator()(const InFlightIs& p) const {
    return std::to_string(count_in_flight(view, p)) + " " + p.type + " " + print(p.from) + "->" +
           print(p.to) + " in flight";
  }
  std::string operator()(const ProgressIs& p) const { return progress(p.leader, p.follower); }
  std::string operator()(const MatchIs& p) const { return progress(p.leader, p.follower); }
  std::string operator()(const SnapshotsAre& p) const {
    const std::uint64_t begun = snapshots_begun(view, p.from, p.to);
    return std::to_string(begun) + (begun == 1 ? " transfer was" : " transfers were") +
           " begun there";
  }
  std::string operator()(const DisksAre& p) const {
    const std::uint64_t disks = count_disks(view, p.index, p.term);
    return "it is on " + std::to_string(disks) + (disks == 1 ? " disk" : " disks");
  }
  std::string operator()(const IsCommitted& p) const {
    const raft::Term term = analysis::committed_term(view, p.index);
    const std::string place = "index " + std::to_string(p.index.value);
    return term.value == 0
               ? "nothing is committed at " + place
               : "an entry of term " + std::to_string(term.value) + " is committed at " + place;
  }
  std::string operator()(const PeersAre& p) const {
    return view.node(p.node) == nullptr ? "there is no such node"
                                        : "it reaches " + std::to_string(count_peers(view, p.node));
  }
  std::string operator()(const VotersAre&) const {
    const raft::ConfState* config = view.members();
    return config ? "they are " + print(Predicate{VotersAre{config->voters}}).substr(9)
                  : "there is no node";
  }
  std::string operator()(const Converged&) const { return convergence_text(view); }
  std::string operator()(const Not& p) const { return explain(*p.operand, view); }
  std::string operator()(const And& p) const {
    // Describe only the operands that are false.
    std::vector<PredicatePtr> failing;
    for (const PredicatePtr& operand : p.operands) {
      if (!evaluate(*operand, view)) failing.push_back(operand);
    }
    return joined(failing.empty() ? p.operands : failing);
  }
  std::string operator()(const Or& p) const { return joined(p.operands); }

 private:
  std::string progress(NodeId leader, NodeId follower) const {
    return of(leader, [&](const sim::NodeView& node) {
      for (const sim::ProgressView& known : node.progress) {
        if (known.node != follower) continue;
        ProgressIs state{leader, follower, known.progress.state};
        return print(Predicate{state}) + " and its match is " +
               std::to_string(known.progress.match.value);
      }
      return name_or_none(leader) + " keeps no progress of " + name_or_none(follower) +
             (node.role == sim::RoleName::kLeader ? "" : ", since it does not lead");
    });
  }

  std::string joined(const std::vector<PredicatePtr>& operands) const {
    std::set<std::string> seen;
    std::string out;
    for (const PredicatePtr& operand : operands) {
      const std::string part = explain(*operand, view);
      if (seen.insert(part).second) out += (out.empty() ? "" : ", ") + part;
    }
    return out;
  }
};

}  // namespace

std::string explain(const Predicate& predicate, const sim::ClusterView& view) {
  return std::visit(Explainer{view}, predicate.what);
}

}  // namespace scenario
