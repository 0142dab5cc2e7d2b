// Describes the values that a predicate tests. A failed `expect` prints them after "but".
#include <set>
#include <span>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/convergence_words.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace scenario {

using words::phrase;
using words::Phrase;

namespace {

constexpr std::uint64_t kMostEntries = 20;

std::string name_or_none(NodeId node) {
  return node == raft::kNoNode ? "none" : raft::node_name(node);
}

// Joins by halves, because a line can have thousands of parts, and each join nests a phrase.
Phrase all_joined(std::span<const Phrase> clauses) {
  if (clauses.size() < 2) return clauses.empty() ? Phrase() : clauses.front();
  const std::size_t half = clauses.size() / 2;
  return phrase("{1}, {2}", all_joined(clauses.first(half)), all_joined(clauses.subspan(half)));
}

// States, roles and outcomes keep the words that they have in predicates.
Phrase node_state(const sim::NodeView& node) {
  return phrase("{1} is {2}", name_or_none(node.id), sim::node_state_name(node.state));
}

Phrase leaders_text(const sim::ClusterView& view) {
  std::vector<Phrase> leaders;
  for (const sim::NodeView& node : view.nodes) {
    if (node.role != sim::RoleName::kLeader) continue;
    leaders.push_back(phrase("{1} leads term {2}", name_or_none(node.id), node.term));
  }
  return leaders.empty() ? phrase("there is no leader") : all_joined(leaders);
}

Phrase log_text(const sim::NodeView& node) {
  const std::string name = name_or_none(node.id);
  if (node.last < node.first) return phrase("{1} holds no entry", name);
  std::string entries;
  std::uint64_t shown = 0;
  for (raft::Index at = node.first; at <= node.last; at = raft::next_index(at)) {
    if (++shown > kMostEntries) return phrase("{1} holds{2} … up to {3}", name, entries, node.last);
    entries +=
        " " + std::to_string(at.value) + ":" + std::to_string(node.log->entry(at)->term.value);
  }
  return phrase("{1} holds{2}", name, entries);
}

Phrase request_text(const sim::RequestView& request) {
  std::string out(sim::outcome_name(request.outcome));
  if (!request.reason.empty()) out += " " + request.reason;
  if (request.has_output) {
    out += " " + (request.output ? printed_value(*request.output) : std::string("absent"));
  }
  return phrase("{1} is {2}", "r" + std::to_string(request.id), out);
}

Phrase convergence_text(const sim::ClusterView& view) {
  const Phrase stopped = stopped_majority_words(view), rest = convergence_words(view);
  return stopped.empty() ? rest : phrase("{1}, and {2}", stopped, rest);
}

// Describes each simple predicate. For `and` and `or`, it joins the descriptions without
// duplicates.
struct Explainer {
  const sim::ClusterView& view;

  // Calls `say` with the node, or reports that the node does not exist.
  template <class Say>
  Phrase of(NodeId id, Say say) const {
    const sim::NodeView* node = view.node(id);
    return node ? say(*node) : phrase("there is no {1}", name_or_none(id));
  }

  Phrase operator()(const LeaderIs&) const { return leaders_text(view); }
  Phrase operator()(const NoLeader&) const { return leaders_text(view); }
  Phrase operator()(const RoleIs& p) const {
    return of(p.node, [](const sim::NodeView& node) {
      return phrase("the role of {1} is {2}", name_or_none(node.id), sim::role_name(node.role));
    });
  }
  Phrase operator()(const IsUp& p) const { return of(p.node, node_state); }
  Phrase operator()(const IsHalted& p) const { return of(p.node, node_state); }
  Phrase operator()(const NumberIs& p) const {
    Phrase own = side(p.own());
    const Phrase other = p.other ? side(*p.other) : own;
    return other == own ? own : phrase("{1}, and {2}", own, other);
  }
  Phrase operator()(const VoteIs& p) const {
    return of(p.node, [](const sim::NodeView& node) {
      return phrase("the vote of {1} is {2}", name_or_none(node.id), name_or_none(node.vote));
    });
  }
  Phrase operator()(const LogIs& p) const { return of(p.node, log_text); }
  Phrase operator()(const ValueIs& p) const {
    return of(p.node, [&](const sim::NodeView& node) {
      const auto row = node.rows->find(p.key);
      return phrase(
          "{1} on {2} is {3}", printed_value(p.key), name_or_none(node.id),
          row == node.rows->end() ? std::string("absent") : printed_value(row->second.value));
    });
  }
  Phrase operator()(const ResultIs& p) const {
    for (const sim::RequestView& request : view.requests) {
      if (request.id == p.request) return request_text(request);
    }
    return phrase("there is no request r{1}", p.request);
  }
  Phrase operator()(const InFlightIs& p) const {
    return phrase("{1} {2} {3}->{4} in flight", count_in_flight(view, p), p.type, print(p.from),
                  print(p.to));
  }
  Phrase operator()(const ProgressIs& p) const { return progress(p.leader, p.follower); }
  Phrase operator()(const SnapshotsAre& p) const {
    const std::uint64_t begun = snapshots_begun(view, p.from, p.to);
    return begun == 1 ? phrase("1 transfer was begun there")
                      : phrase("{1} transfers were begun there", begun);
  }
  Phrase operator()(const DisksAre& p) const {
    const std::uint64_t disks = count_disks(view, p.index, p.term);
    return disks == 1 ? phrase("it is on 1 disk") : phrase("it is on {1} disks", disks);
  }
  Phrase operator()(const IsCommitted& p) const {
    const raft::Term term = analysis::committed_term(view, p.index);
    return term.value == 0
               ? phrase("nothing is committed at index {1}", p.index)
               : phrase("an entry of term {1} is committed at index {2}", term, p.index);
  }
  Phrase operator()(const PeersAre& p) const {
    return view.node(p.node) == nullptr ? phrase("there is no such node")
                                        : phrase("it reaches {1}", count_peers(view, p.node));
  }
  Phrase operator()(const VotersAre&) const {
    const raft::ConfState* config = view.members();
    return config ? phrase("they are {1}", print(Predicate{VotersAre{config->voters}}).substr(9))
                  : phrase("there is no node");
  }
  Phrase operator()(const Converged&) const { return convergence_text(view); }
  Phrase operator()(const Not& p) const { return explain(*p.operand, view); }
  Phrase operator()(const And& p) const {
    // Describe only the operands that are false.
    std::vector<PredicatePtr> failing;
    for (const PredicatePtr& operand : p.operands) {
      if (!evaluate(*operand, view)) failing.push_back(operand);
    }
    return joined(failing.empty() ? p.operands : failing);
  }
  Phrase operator()(const Or& p) const { return joined(p.operands); }

 private:
  Phrase side(const Operand& operand) const {
    const std::optional<std::uint64_t> number = number_of(view, operand);
    const sim::NodeView* const node = view.node(operand.node);
    if (!number && view.config.program != nullptr && node != nullptr &&
        node->role == sim::RoleName::kLeader)
      return phrase("the {1} is not reported", name_of(operand));
    if (!number) return progress(operand.node, operand.follower);
    if (needs_follower(operand.number)) return phrase("the {1} is {2}", name_of(operand), *number);
    return phrase("{1} of {2} is {3}", number_text(operand.number), name_or_none(operand.node),
                  *number);
  }

  Phrase progress(NodeId leader, NodeId follower) const {
    return of(leader, [&](const sim::NodeView& node) {
      for (const sim::ProgressView& known : node.progress) {
        if (known.node != follower) continue;
        ProgressIs state{leader, follower, known.progress.state};
        return phrase("{1} and its match is {2}", print(Predicate{state}), known.progress.match);
      }
      const Phrase none =
          phrase("{1} keeps no progress of {2}", name_or_none(leader), name_or_none(follower));
      return node.role == sim::RoleName::kLeader ? none
                                                 : phrase("{1}, since it does not lead", none);
    });
  }

  Phrase joined(const std::vector<PredicatePtr>& operands) const {
    std::set<std::string> seen;

    std::vector<Phrase> parts;
    for (const PredicatePtr& operand : operands) {
      Phrase part = explain(*operand, view);
      if (seen.insert(part.english()).second) parts.push_back(std::move(part));
    }
    return all_joined(parts);
  }
};

}  // namespace

Phrase name_of(const Operand& operand) {
  using words::tr_later;
  if (operand.number == Number::kMatch)
    return phrase("match of {1} at {2}", operand.follower, operand.node);
  if (operand.number == Number::kNext)
    return phrase("next of {1} at {2}", operand.follower, operand.node);
  // In the order of Number.
  constexpr words::Template<1> kNames[] = {
      tr_later("term of {1}"),          tr_later("commit of {1}"),
      tr_later("applied index of {1}"), tr_later("first index of {1}"),
      tr_later("last index of {1}"),    tr_later("stabled index of {1}"),
      tr_later("log length of {1}")};
  return phrase(kNames[static_cast<std::size_t>(operand.number)], operand.node);
}

Phrase explain(const Predicate& predicate, const sim::ClusterView& view) {
  return std::visit(Explainer{view}, predicate.what);
}

}  // namespace scenario
