#include "app/teaching/lesson/goal_words.h"

#include <type_traits>

#include "app/simulation/scenario/node_number.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"

namespace lesson {
namespace {

using Relation = scenario::Comparison;
using words::phrase;
using words::Phrase;
using words::tr_later;

template <class Amount>
Phrase amount_words(Relation comparison, const Amount& value) {
  switch (comparison) {
    case Relation::kNotEqual:
      return phrase("not {1}", value);
    case Relation::kLess:
      return phrase("less than {1}", value);
    case Relation::kAtMost:
      return phrase("at most {1}", value);
    case Relation::kMore:
      return phrase("more than {1}", value);
    case Relation::kAtLeast:
      return phrase("at least {1}", value);
    case Relation::kEqual:
      break;
  }
  if constexpr (std::is_same_v<Amount, Phrase>) {
    return value;
  } else {
    return Phrase::as_is(std::to_string(value));
  }
}

Phrase node_or_any(raft::NodeId node) {
  return node == raft::kNoNode ? phrase("any node") : words::named_nodes({node});
}

Phrase end_words(const sim::Endpoint& end) {
  return end.client != 0 ? phrase("the client c{1}", end.client) : node_or_any(end.node);
}

// There is no catch-all overload, so a new predicate without words does not compile.
struct GoalTeller {
  const sim::ClusterView& view;

  Phrase operator()(const scenario::LeaderIs& p) const {
    return p.node == raft::kNoNode ? phrase("the cluster has a leader")
                                   : phrase("{1} is the leader", p.node);
  }
  Phrase operator()(const scenario::NoLeader& /*p*/) const {
    return phrase("the cluster has no leader");
  }
  Phrase operator()(const scenario::RoleIs& p) const {
    return phrase("the role of {1} is “{2}”", p.node,
                  Phrase::of_key(std::string(sim::role_name(p.role))));
  }
  Phrase operator()(const scenario::IsUp& p) const { return phrase("{1} is up", p.node); }
  Phrase operator()(const scenario::IsHalted& p) const { return phrase("{1} has halted", p.node); }
  Phrase operator()(const scenario::NumberIs& p) const {
    const Phrase amount =
        p.other ? amount_words(p.comparison, phrase("the {1}", scenario::name_of(*p.other)))
                : amount_words(p.comparison, p.value);
    if (p.number == scenario::Number::kMatch && !p.other)
      return phrase("the last entry that {1} knows {2} to have is number {3}", p.node, p.follower,
                    amount);
    if (scenario::needs_follower(p.number))
      return phrase("the {1} is {2}", scenario::name_of(p.own()), amount);
    // In the order of scenario::Number.
    constexpr words::Template<2> kClauses[] = {tr_later("the term of {1} is {2}"),
                                               tr_later("the commit index of {1} is {2}"),
                                               tr_later("the applied index of {1} is {2}"),
                                               tr_later("the first index in the log of {1} is {2}"),
                                               tr_later("the last index in the log of {1} is {2}"),
                                               tr_later("the last index on the disk of {1} is {2}"),
                                               tr_later("the length of the log of {1} is {2}")};
    return phrase(kClauses[static_cast<std::size_t>(p.number)], p.node, amount);
  }
  Phrase operator()(const scenario::VoteIs& p) const {
    return p.vote == raft::kNoNode ? phrase("{1} has not voted in its term", p.node)
                                   : phrase("{1} has voted for {2}", p.node, p.vote);
  }
  Phrase operator()(const scenario::LogIs& p) const {
    if (p.entries.empty()) return phrase("the log of {1} is empty", p.node);
    Phrase terms;
    for (const auto& [index, term] : p.entries)
      terms = words::with_item(terms, Phrase::as_is(std::to_string(term.value)));
    return phrase("the log of {1} begins at entry {2}, and has the terms {3}", p.node,
                  p.entries.front().first, terms);
  }
  Phrase operator()(const scenario::ValueIs& p) const {
    return p.value ? phrase("the store of {1} has {2}", p.node, words::value_label(p.key, *p.value))
                   : phrase("the store of {1} has no {2}", p.node, p.key);
  }
  Phrase operator()(const scenario::ResultIs& p) const {
    const bool is_known = p.request > 0 && p.request <= view.requests.size();
    const Phrase request =
        is_known
            ? phrase("the request “{1}”", words::call_label(view.requests[p.request - 1].request))
            : phrase("request {1}", p.request);
    if (p.outcome == sim::Outcome::kPending) return phrase("{1} still waits", request);
    if (p.outcome != sim::Outcome::kOk) return phrase("{1} has not succeeded", request);
    if (const auto* text = std::get_if<std::string>(&p.output))
      return phrase("{1} has returned “{2}”", request, *text);
    if (std::holds_alternative<scenario::AbsentOutput>(p.output))
      return phrase("{1} has found no value", request);
    const auto* swapped = std::get_if<bool>(&p.output);
    return swapped != nullptr && !*swapped ? phrase("{1} has found no match", request)
                                           : phrase("{1} has succeeded", request);
  }
  Phrase operator()(const scenario::InFlightIs& p) const {
    const Phrase messages = phrase("messages of the kind “{1}” from {2} to {3}", p.type,
                                   end_words(p.from), end_words(p.to));
    if (p.comparison == Relation::kEqual && p.value == 0)
      return phrase("no {1} are on their way", messages);
    return phrase("the number of {1} that are on their way is {2}", messages,
                  amount_words(p.comparison, p.value));
  }
  Phrase operator()(const scenario::ProgressIs& p) const {
    if (p.state == raft::ProgressState::kProbe)
      return phrase("{1} searches for the place where the log of {2} fits", p.leader, p.follower);
    return p.state == raft::ProgressState::kSnapshot
               ? phrase("{1} is sending {2} a snapshot", p.leader, p.follower)
               : phrase("{1} sends {2} new entries without waiting", p.leader, p.follower);
  }
  Phrase operator()(const scenario::SnapshotsAre& p) const {
    return phrase("the number of snapshots that {1} has begun to send to {2} is {3}",
                  node_or_any(p.from), node_or_any(p.to), amount_words(p.comparison, p.value));
  }
  Phrase operator()(const scenario::IsCommitted& p) const {
    return p.term == raft::Term{} ? phrase("an entry at index {1} is committed", p.index)
                                  : phrase("entry {1} of term {2} is committed", p.index, p.term);
  }
  Phrase operator()(const scenario::DisksAre& p) const {
    const Phrase entry = p.term == raft::Term{} ? phrase("entry {1}", p.index)
                                                : phrase("entry {1} of term {2}", p.index, p.term);
    if (p.value == 0 && p.comparison == Relation::kMore) return phrase("a disk holds {1}", entry);
    if (p.value == 0 && p.comparison == Relation::kEqual) return phrase("no disk holds {1}", entry);
    return phrase("the number of disks that hold {1} is {2}", entry,
                  amount_words(p.comparison, p.value));
  }
  Phrase operator()(const scenario::PeersAre& p) const {
    if (p.value == 0 && p.comparison == Relation::kEqual)
      return phrase("{1} can reach no other node", p.node);
    return phrase("the number of nodes that {1} can reach is {2}", p.node,
                  amount_words(p.comparison, p.value));
  }
  Phrase operator()(const scenario::VotersAre& p) const {
    return phrase("the voters are {1}", words::named_nodes(p.voters));
  }
  Phrase operator()(const scenario::Converged& /*p*/) const {
    return phrase("all running nodes agree, and no client waits");
  }
  Phrase operator()(const scenario::Not& p) const {
    if (const auto* up = std::get_if<scenario::IsUp>(&p.operand->what))
      return phrase("{1} is down", up->node);
    if (const auto* leader = std::get_if<scenario::LeaderIs>(&p.operand->what))
      return leader->node == raft::kNoNode ? (*this)(scenario::NoLeader{})
                                           : phrase("{1} is not the leader", leader->node);
    return phrase("it is not true that {1}", operand_words(*p.operand));
  }
  Phrase operator()(const scenario::And& p) const {
    return joined(p.operands, tr_later("{1}, and {2}"));
  }
  Phrase operator()(const scenario::Or& p) const {
    return joined(p.operands, tr_later("{1}, or {2}"));
  }

  // Brackets show how far an inner "and" or "or" reaches.
  Phrase operand_words(const scenario::Predicate& operand) const {
    const Phrase clause = goal_words(operand, view);
    const bool has_parts = std::holds_alternative<scenario::And>(operand.what) ||
                           std::holds_alternative<scenario::Or>(operand.what);
    return has_parts ? phrase("({1})", clause) : clause;
  }
  Phrase joined(const std::vector<scenario::PredicatePtr>& operands,
                words::Template<2> last) const {
    Phrase first;
    for (std::size_t i = 0; i + 1 < operands.size(); ++i)
      first = words::with_item(first, operand_words(*operands[i]));
    return phrase(last, first, operand_words(*operands.back()));
  }
};

}  // namespace

Phrase goal_words(const scenario::Predicate& goal, const sim::ClusterView& view) {
  return std::visit(GoalTeller{view}, static_cast<const scenario::AnyPredicate&>(goal.what));
}

}  // namespace lesson
