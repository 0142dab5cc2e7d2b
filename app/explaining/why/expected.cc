#include "app/explaining/why/expected.h"

#include <algorithm>
#include <variant>

#include "app/explaining/why/breaches.h"
#include "app/explaining/why/chain_words.h"
#include "app/explaining/why/values.h"
#include "app/simulation/analysis/convergence.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/node_number.h"

namespace why {
namespace {

using enum ValueKind;

// Starts the walk for each kind of predicate. Returns the question that says what is missing now,
// if there is one.
class PartWalk {
 public:
  using Choice = std::optional<Question>;

  PartWalk(Walk& walk, bool wanted) : walk_(walk), view_(walk.view()), wanted_(wanted) {}

  Choice operator()(const scenario::LeaderIs& p) const { return leadership(p.node, wanted_); }
  Choice operator()(const scenario::NoLeader&) const { return leadership({}, !wanted_); }
  Choice operator()(const scenario::RoleIs& p) const {
    using enum sim::RoleName;
    const NodeView* node = view_.node(p.node);
    if (node == nullptr) return members(view_.leader);
    if (p.role == kLeader) return leadership(p.node, wanted_);
    if (wanted_ && is_up(*node) &&
        (p.role == kLearner || p.role == kNone || node->role == kLearner || node->role == kNone))
      return members(p.node);
    if (!is_up(*node)) return origin({Asks::kRole, p.node});
    walk_.lacks_other_role(p.node);
    return leads(*node) || !wanted_ ? std::nullopt : Choice({Asks::kNotLeader, p.node});
  }
  Choice operator()(const scenario::IsUp& p) const { return running(p.node); }
  Choice operator()(const scenario::IsHalted& p) const { return running(p.node); }
  Choice operator()(const scenario::NumberIs& p) const {
    const auto actual = scenario::number_of(view_, p.own()),
               value = scenario::compared_number(view_, p);
    // An own core need not report its progress, and then nothing is known to be missing.
    if ((!actual || !value) && view_.config.program != nullptr) return {};
    if (!actual) return match(p.node, p.follower, p.value);
    if (!value) return match(p.other->node, p.other->follower, 0);
    if (p.other) return two_values(p, *actual, *value);
    return number(p.own(), higher_goal(*actual, p.comparison, *value), *value);
  }
  Choice operator()(const scenario::VoteIs& p) const {
    if (view_.node(p.node) == nullptr) return members(view_.leader);
    if (!wanted_ || p.vote == raft::kNoNode) return origin({Asks::kVote, p.node});
    walk_.lacks_vote(p.node, p.vote);
    return {};
  }
  Choice operator()(const scenario::LogIs& p) const {
    const NodeView* node = view_.node(p.node);
    if (node == nullptr) return members(view_.leader);
    if (!p.entries.empty() && p.entries.front().first < node->first)
      return origin({Asks::kFirst, p.node});
    if (!p.entries.empty() && p.entries.front().first > node->first)
      return too_low(*node, scenario::Number::kFirst, 0);
    for (const auto& [index, term] : p.entries) {
      if (analysis::term_in_log(*node, index) == term) continue;
      if (index <= node->last) walk_.from_cell(p.node, index.value);
      return lacks(kLog, *node, {index, term});
    }
    return too_high(*node, scenario::Number::kLast,
                    p.entries.empty() ? 0 : p.entries.back().first.value);
  }
  Choice operator()(const scenario::ValueIs& p) const {
    if (view_.node(p.node) == nullptr) return members(view_.leader);
    if (!wanted_) return origin({.asks = Asks::kValue, .node = p.node, .key = p.key});
    walk_.lacks_key(p.node, p.key, p.value);
    return awaited_entry();
  }
  Choice operator()(const scenario::ResultIs& p) const {
    if (p.request == 0 || p.request > view_.requests.size()) return {};
    const sim::RequestView& request = view_.requests[p.request - 1];
    std::optional<std::optional<std::string>> expected;
    if (wanted_ && request.request.operation == sim::Operation::kGet) {
      if (const auto* text = std::get_if<std::string>(&p.output)) expected.emplace(*text);
      if (std::holds_alternative<scenario::AbsentOutput>(p.output)) expected.emplace();
    }
    start_at_answer(request, expected, walk_);
    if (request.outcome == sim::Outcome::kOk) return {};
    // A write that waits for its commit is better explained by its entry than by the client's
    // tries.
    for (const Lack& lack : walk_.lacks()) {
      if (lack.of == kMatch && lack.entry)
        return Question{Asks::kNotCommitted, {}, {lack.entry->index, lack.entry->term}};
    }
    return Question{.asks = Asks::kNotAnswered, .request = p.request};
  }
  Choice operator()(const scenario::InFlightIs& p) const {
    const auto fits = [](sim::Endpoint wanted, sim::Endpoint end) {
      return wanted == sim::Endpoint{} || wanted == end;
    };
    const bool is_low =
        higher_goal(scenario::count_in_flight(view_, p), p.comparison, p.value).has_value();
    if (is_low) walk_.lacks_message(p.from, p.to);
    for (const sim::MessageView& message : view_.messages) {
      if (is_low || message.type != p.type || !fits(p.from, message.from) ||
          !fits(p.to, message.to))
        continue;
      walk_.from_decision(walk_.past().reader().sender_of(message.id, walk_.past().now()));
      walk_.lacks_message(message.from, message.to);
    }
    return {};
  }
  Choice operator()(const scenario::ProgressIs& p) const {
    walk_.from_value({kNext, p.leader.value, p.follower.value}, 1);
    walk_.from_value({kMatch, p.leader.value, p.follower.value}, 1);
    const NodeView* leader = view_.node(p.leader);
    return match(p.leader, p.follower, leader != nullptr ? leader->last.value : 0);
  }
  Choice operator()(const scenario::SnapshotsAre& p) const {
    if (higher_goal(scenario::snapshots_begun(view_, p.from, p.to), p.comparison, p.value)) {
      walk_.lacks_snapshot(p.from, p.to);
      return {};
    }
    for (const sim::ClusterView::SnapshotsBegun& begun : view_.snapshots) {
      if ((p.from == raft::kNoNode || p.from == begun.from) &&
          (p.to == raft::kNoNode || p.to == begun.to))
        walk_.from_snapshot(begun.from, begun.to);
    }
    return {};
  }
  Choice operator()(const scenario::DisksAre& p) const {
    const bool is_low =
        higher_goal(scenario::count_disks(view_, p.index, p.term), p.comparison, p.value)
            .has_value();
    // Only disks with the same entry count together.
    const raft::Term term = p.term.value != 0 ? p.term : analysis::committed_term(view_, p.index);
    for (const NodeView& node : view_.nodes) {
      if (is_low) walk_.lacks_entry(kStored, node.id, {p.index, term});
      if (is_low) walk_.from_value({kDisk, node.id.value}, 2);
      if (is_low) continue;
      const Decision* stored = walk_.past().reaching(kStored, node.id, p.index.value).by;
      stored != nullptr ? walk_.from_decision(stored) : walk_.from_cell(node.id, p.index.value);
    }
    return {};
  }
  Choice operator()(const scenario::IsCommitted& p) const {
    if (wanted_) return missing({Asks::kNotCommitted, {}, {p.index, p.term}});
    // The nodes may have started with that entry committed.
    const Decision* first = nullptr;
    for (const NodeView& node : view_.nodes) {
      const Decision* commit = walk_.past().reaching(kCommit, node.id, p.index.value).by;
      if (commit != nullptr && (first == nullptr || commit->id < first->id)) first = commit;
    }
    walk_.from_decision(first);
    return {};
  }
  Choice operator()(const scenario::PeersAre& p) const {
    walk_.lacks_cut(p.node);
    return {};
  }
  Choice operator()(const scenario::VotersAre&) const {
    const auto has_them = [this](const NodeView& node) { return &node.config == view_.members(); };
    const NodeId node = std::find_if(view_.nodes.begin(), view_.nodes.end(), has_them)->id;
    return wanted_ ? members(node) : origin({Asks::kMembers, node});
  }
  Choice operator()(const scenario::Converged&) const {
    using enum analysis::Divergence::Kind;
    const analysis::Divergence found = analysis::divergence_of(view_);
    if (found.kind == kNone || found.kind == kOtherRows)
      return origin({Asks::kCommit, view_.leader});
    if (found.kind == kOpenRequest)
      return missing({.asks = Asks::kNotAnswered, .request = view_.open_requests.front()});
    if (found.kind == kNoLeader) return leadership({}, true);
    if (found.kind == kOtherLeader) return leadership(found.node->id, false);
    return missing({Asks::kBehind, found.node->id});
  }
  // A part has no `and`, `or` or `not`.
  template <class Other>
  Choice operator()(const Other&) const {
    return {};
  }

 private:
  // Returns the nearest higher number that would be as wanted, unless a lower one is nearer.
  std::optional<std::uint64_t> higher_goal(std::uint64_t actual, scenario::Comparison comparison,
                                           std::uint64_t value) const {
    const auto fits = [&](std::uint64_t number) {
      return scenario::compare(number, comparison, value) == wanted_;
    };
    if (actual < value) return fits(value) ? value : value + 1;
    const bool lower_fits = value > 0 && fits(value - 1);
    return actual == value && fits(value + 1) && !lower_fits ? std::optional(value + 1)
                                                             : std::nullopt;
  }
  Choice missing(const Question& question) const {
    start_walk({.question = question}, walk_);
    return question;
  }
  Choice origin(const Question& question) const {
    if (view_.node(question.node) != nullptr) start_walk({.question = question}, walk_);
    return {};
  }
  Choice running(NodeId node) const {
    if (view_.node(node) == nullptr) return members(view_.leader);
    walk_.lacks_stop(node);
    return {};
  }
  Choice members(NodeId node) const {
    walk_.lacks_members(node != raft::kNoNode ? node : view_.nodes.front().id);
    return awaited_entry();
  }
  Choice leadership(NodeId node, bool wants_leader) const {
    if (node != raft::kNoNode && view_.node(node) == nullptr) return members(view_.leader);
    if (wants_leader)
      return missing({node == raft::kNoNode ? Asks::kNoLeader : Asks::kNotLeader, node});
    walk_.lacks_other_role(node != raft::kNoNode ? node : view_.leader);
    return {};
  }
  Choice match(NodeId leader, NodeId follower, std::uint64_t index) const {
    if (view_.node(leader) == nullptr || view_.node(follower) == nullptr)
      return members(view_.leader);
    if (!leads(*view_.node(leader))) return leadership(leader, true);
    walk_.lacks_match(leader, follower, index);
    return {};
  }
  Choice lacks(ValueKind stage, const NodeView& node, EntryId entry) const {
    walk_.lacks_entry(stage, node.id, entry);
    const auto has_it = [&](const NodeView& other) {
      return entry.term.value != 0 ? entry_in_log(other, entry) != nullptr
                                   : other.last >= entry.index;
    };
    if (std::none_of(view_.nodes.begin(), view_.nodes.end(), has_it)) return {};
    return stage == kLog || stage == kStored ? Question{Asks::kBehind, node.id}
                                             : Question{Asks::kNotApplied, node.id, entry};
  }
  // Asks about the entry that the walk has found to be the source of a missing value.
  Choice awaited_entry() const {
    for (const Lack& lack : walk_.lacks()) {
      if (lack.entry && lack.kind == Lack::Kind::kValue)
        return Question{Asks::kNotApplied, lack.node, {lack.entry->index, lack.entry->term}};
    }
    return {};
  }
  // The lower value lags only if the comparison would hold once it has caught up. A next is no
  // goal, because it lies beyond the log. In any other case, both values are followed back.
  Choice two_values(const scenario::NumberIs& p, std::uint64_t own, std::uint64_t other) const {
    const scenario::Operand lower = own < other ? p.own() : *p.other;
    const scenario::Operand higher = own < other ? *p.other : p.own();
    const std::uint64_t goal = std::max(own, other);
    if (own != other && higher.number != scenario::Number::kNext &&
        scenario::compare(0, p.comparison, 0) == wanted_)
      return number(lower, goal, goal);
    const auto before = [](std::uint64_t value) {
      return value - std::min<std::uint64_t>(value, 1);
    };
    const Choice question = number(higher, std::nullopt, before(goal));
    const Choice second = number(lower, std::nullopt, before(std::min(own, other)));
    return question ? question : second;
  }
  // The value should reach `goal`. Without one, it is above `value`. REQUIRES: the view has it.
  Choice number(const scenario::Operand& side, std::optional<std::uint64_t> goal,
                std::uint64_t value) const {
    if (side.number == scenario::Number::kNext) {
      walk_.from_value({kNext, side.node.value, side.follower.value}, 1);
      return goal ? match(side.node, side.follower, *goal - 1) : Choice();
    }
    if (side.number == scenario::Number::kMatch)
      return goal ? match(side.node, side.follower, *goal)
                  : origin({.asks = Asks::kMatch, .node = side.node, .peer = side.follower});
    const NodeView& node = *view_.node(side.node);
    return goal ? too_low(node, side.number, *goal) : too_high(node, side.number, value);
  }
  Choice too_low(const NodeView& node, scenario::Number number, std::uint64_t goal) const {
    using enum scenario::Number;
    if (number == kTerm) {
      walk_.lacks_term(node.id);
      return {};
    }
    if (number == kFirst) {
      walk_.lacks_compaction(node.id);
      return awaited_entry();
    }
    if (number == kLength && node.first.value > 1) return origin({Asks::kFirst, node.id});
    const ValueKind stage = number == kCommit    ? ValueKind::kCommit
                            : number == kApplied ? ValueKind::kApplied
                            : number == kDurable ? kStored
                                                 : kLog;
    return lacks(stage, node, {{goal}, {}});
  }
  // `expected` is about the highest number that would have been right.
  Choice too_high(const NodeView& node, scenario::Number number, std::uint64_t expected) const {
    using enum scenario::Number;
    if (number == kTerm) return origin({Asks::kTerm, node.id});
    if (number == kFirst) return origin({Asks::kFirst, node.id});
    if (number == kLength) expected += node.first.value - 1;

    const std::uint64_t actual = number == kCommit    ? node.commit.value
                                 : number == kApplied ? node.applied.value
                                                      : node.last.value;
    walk_.from_surplus(number == kCommit    ? ValueKind::kCommit
                       : number == kApplied ? ValueKind::kApplied
                                            : kLog,
                       node.id, {std::min(expected + 1, actual), actual});
    return {};
  }

  Walk& walk_;
  const sim::ClusterView& view_;
  bool wanted_;
};

// Says what the walk has looked for, if it has found nothing.
Phrase absence_words(const scenario::Predicate& predicate, const sim::ClusterView& view) {
  const auto* disks = std::get_if<scenario::DisksAre>(&predicate.what);
  return disks != nullptr && disks->value > view.nodes.size()
             ? phrase("the number of nodes is only {1}", view.nodes.size())
             : Phrase();
}

}  // namespace

Answer answer_about_part(session::Session& session, const explain::LinePart& part) {
  decisions::Reader reader = session.decisions();
  reader.end_at(session.position().events);
  const sim::ClusterView view = session.view();
  Walk walk(reader, view);
  const std::optional<Question> question =
      std::visit(PartWalk(walk, part.wanted), part.predicate.what);
  Chain chain = chain_of(walk, has_principles(session));
  if (has_principles(session)) recall_last_command(walk.past(), chain);
  Result<Answer> present = question ? answer_without_chain(session, *question, raft::MistakeSet{})
                                    : Result<Answer>(Answer{});
  Answer found = present && present->holds ? *std::move(present) : Answer{};
  found.chain = std::move(chain);
  if (found.counts_majority && has_principles(session)) recall_majority(found.chain);
  // The reason says how far the entry has come. Only its part in the expected value is news.
  const bool names_source =
      !walk.lacks().empty() && walk.lacks().front().entry &&
      walk.lacks().front().kind == Lack::Kind::kValue &&
      decisions::kinds(kKey, kMembers, kFirst).has_any(walk.lacks().front().of);
  if (!found.reason.empty()) found.chain.lacks.resize(names_source ? 1 : 0);
  leave_out_repeats(found);
  if (reader.has_skipped())
    found.more.push_back(phrase("older causes lie far back; go to the oldest link and ask again"));
  if (text_of(found).empty()) found.chain.lacks = {absence_words(part.predicate, view)};
  return found;
}

Chain chain_to_violation(session::Session& session, const check::Violation& violation) {
  decisions::Reader reader = session.decisions();
  reader.end_at(violation.event);
  const sim::ClusterView& view = session.view();
  Walk walk(reader, view);
  for (const std::uint64_t fact : {violation.later.id, violation.earlier.id})
    walk.from_decision(reader.of_fact(fact, walk.past().now()), fact == violation.later.id ? 0 : 2);
  for (const sim::RequestView& request : view.requests) {
    if (violation.property == check::Property::kLinearizability &&
        request.return_event == violation.event)
      start_at_answer(request, {}, walk);
  }
  return chain_of(walk, has_principles(session));
}

}  // namespace why
