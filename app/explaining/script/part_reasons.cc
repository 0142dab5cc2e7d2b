#include "app/explaining/script/part_reasons.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <variant>

#include "app/simulation/analysis/convergence.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/outlook.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/scenario/convergence_words.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/lists.h"

namespace script {
namespace {

using why::Asks;
using words::phrase;
using words::Phrase;

// Returns the question for each kind of predicate, and adds what no question says.
class QuestionChooser {
 public:
  using Choice = std::optional<why::Question>;

  QuestionChooser(const sim::ClusterView& view, bool wanted, std::vector<Phrase>& clauses)
      : view_(view), wanted_(wanted), clauses_(clauses) {}

  Choice operator()(const scenario::LeaderIs& p) const { return leadership(p.node, wanted_); }
  Choice operator()(const scenario::NoLeader&) const { return leadership({}, !wanted_); }
  Choice operator()(const scenario::RoleIs& p) const {
    if (view_.node(p.node) != nullptr && view_.node(p.node)->state == sim::NodeState::kDown)
      return std::nullopt;
    if (p.role == sim::RoleName::kLeader) return leadership(p.node, wanted_);
    if (p.role == sim::RoleName::kLearner || p.role == sim::RoleName::kNone) return lag(p.node);
    const sim::NodeView* node = view_.node(p.node);
    if (node != nullptr && analysis::leads(*node)) return leadership(p.node, false);
    if (node == nullptr || !analysis::is_candidate(*node)) return about(Asks::kTerm, p.node);
    clauses_.push_back(phrase("a node that hears from no leader keeps starting elections"));
    return about(Asks::kNotLeader, p.node);
  }
  Choice operator()(const scenario::IsUp& p) const { return trouble(p.node); }
  Choice operator()(const scenario::IsHalted& p) const { return trouble(p.node); }
  Choice operator()(const scenario::NumberIs& p) const {
    using enum scenario::Number;
    const sim::NodeView* node = view_.node(p.node);
    if (node == nullptr || p.number == kTerm) return about(Asks::kTerm, p.node);
    if (p.number == kFirst || p.number == kLength) {
      clauses_.push_back(
          node->first.value > 1
              ? phrase("{1}'s snapshot has replaced the entries before {2}", p.node, node->first)
              : phrase("{1}'s log is not compacted", p.node));
    }
    const std::uint64_t actual = scenario::number_of(*node, p.number);
    const bool counts_commits = p.number == kCommit || p.number == kApplied;
    const bool is_low = is_too_low(actual, p.comparison, p.value, wanted_);
    if (is_low && (p.number == kFirst || p.number == kLength)) return lag(p.node);
    const bool needs_more = scenario::compare(p.value, p.comparison, p.value) != wanted_;
    if (is_low && is_in_a_log({p.value + (needs_more ? 1 : 0)})) {
      if (!counts_commits) return about(Asks::kBehind, p.node);
      return why::Question{Asks::kNotApplied, p.node, {{actual + 1}, {}}};
    }
    list_log(*node);
    if (is_low) return open_request();
    return counts_commits ? about(Asks::kCommit, p.node) : std::nullopt;
  }
  Choice operator()(const scenario::VoteIs& p) const { return about(Asks::kVote, p.node); }
  Choice operator()(const scenario::LogIs& p) const {
    if (const sim::NodeView* node = view_.node(p.node)) list_log(*node);
    return lag(p.node);
  }
  Choice operator()(const scenario::ValueIs& p) const {
    if (Choice behind = lag(p.node); behind && wanted_) return behind;
    return why::Question{.asks = Asks::kValue, .node = p.node, .key = p.key};
  }
  Choice operator()(const scenario::ResultIs& p) const {
    return why::Question{.asks = Asks::kNotAnswered, .request = p.request};
  }
  Choice operator()(const scenario::ProgressIs& p) const { return follower(p.leader, p.follower); }
  Choice operator()(const scenario::MatchIs& p) const { return follower(p.leader, p.follower); }
  Choice operator()(const scenario::SnapshotsAre& p) const {
    clauses_.push_back(phrase(
        "a leader sends a snapshot only to a node that needs entries which it has compacted"));
    const bool is_low =
        is_too_low(scenario::snapshots_begun(view_, p.from, p.to), p.comparison, p.value, wanted_);
    return is_low && p.to != raft::kNoNode ? about(Asks::kBehind, p.to) : std::nullopt;
  }
  Choice operator()(const scenario::DisksAre& p) const {
    const raft::Term term = p.term.value != 0 ? p.term : analysis::committed_term(view_, p.index);
    const analysis::Nodes stored = analysis::holders_of(view_, {p.index, term}).stored;
    if (term.value != 0 && !stored.empty())
      clauses_.push_back(phrase("entry {1} is stored on {2}", why::print({p.index, term}),
                                words::named_nodes(stored)));
    return commit_of({p.index, p.term});
  }
  Choice operator()(const scenario::IsCommitted& p) const { return commit_of({p.index, p.term}); }
  Choice operator()(const scenario::VotersAre&) const {
    clauses_.push_back(phrase("a change of members takes effect when it is applied"));
    return lag(view_.leader);
  }
  Choice operator()(const scenario::Converged&) const {
    using enum analysis::Divergence::Kind;
    const analysis::Divergence found = analysis::divergence_of(view_);
    if (found.kind == kNone || found.kind == kOtherRows) return std::nullopt;
    if (found.kind == kOpenRequest) return open_request();
    if (found.kind == kNoLeader) return leadership({}, true);
    if (Choice behind = lag(found.node->id)) return behind;
    return about(found.kind == kOtherLeader ? Asks::kTerm : Asks::kBehind, found.node->id);
  }
  // No question is about messages or links. Their faults and their last change explain them.
  template <class Other>
  Choice operator()(const Other&) const {
    return std::nullopt;
  }

 private:
  static Choice about(Asks asks, raft::NodeId node) { return why::Question{asks, node}; }

  Choice leadership(raft::NodeId node, bool wants_leader) const {
    if (wants_leader)
      return about(node == raft::kNoNode ? Asks::kNoLeader : Asks::kNotLeader, node);
    const sim::NodeView* leader = view_.node(node == raft::kNoNode ? view_.leader : node);
    if (leader == nullptr) return std::nullopt;
    if (analysis::may_break_rules(view_) || !analysis::is_up(*leader) ||
        !analysis::is_cut_off(view_, *leader))
      return about(Asks::kTerm, leader->id);
    clauses_.push_back(phrase(
        "{1} reaches no majority, but has heard of no newer term, so it still leads", leader->id));
    clauses_.push_back(
        leader->options.check_quorum
            ? phrase("check-quorum makes {1} step down only after an election timeout without a "
                     "majority",
                     leader->id)
            : phrase("{1} has check-quorum off, so it does not step down for lack of answers",
                     leader->id));
    return std::nullopt;
  }
  // Asks for the next entry of the leader that the node has not applied.
  Choice lag(raft::NodeId id) const {
    const sim::NodeView *leader = view_.node(view_.leader), *node = view_.node(id);
    if (leader == nullptr) return leadership({}, true);
    if (node == nullptr || node->applied >= leader->last) return std::nullopt;
    return why::Question{Asks::kNotApplied, id, {raft::next_index(node->applied), {}}};
  }
  Choice open_request() const {
    if (view_.open_requests.empty()) return lag({});
    return why::Question{.asks = Asks::kNotAnswered, .request = view_.open_requests.front()};
  }
  Choice follower(raft::NodeId leader, raft::NodeId node) const {
    const bool leads = view_.node(leader) != nullptr && analysis::leads(*view_.node(leader));
    return leads ? about(Asks::kBehind, node) : about(Asks::kNotLeader, leader);
  }
  Choice commit_of(analysis::EntryId entry) const {
    if (!is_in_a_log(entry.index)) return open_request();
    return why::Question{Asks::kNotCommitted, {}, entry};
  }
  Choice trouble(raft::NodeId id) const {
    const sim::NodeView* node = view_.node(id);
    if (node != nullptr && node->state == sim::NodeState::kHalted && !node->reason.empty())
      clauses_.push_back(phrase("{1} is halted ({2})", id, words::trouble(*node)));
    return std::nullopt;
  }
  // Says so if it is not.
  bool is_in_a_log(raft::Index index) const {
    const bool found =
        std::any_of(view_.nodes.begin(), view_.nodes.end(),
                    [index](const sim::NodeView& node) { return node.last >= index; });
    if (!found) clauses_.push_back(phrase("no log reaches index {1}", index));
    return found;
  }
  // People who count entries often forget the no-ops.
  void list_log(const sim::NodeView& node) const {
    constexpr std::uint64_t kMostListed = 4;
    Phrase list;
    for (raft::Index at{node.last.value - std::min(node.last.value, kMostListed) + 1};
         at <= node.last; ++at.value) {
      if (const raft::EntryPtr entry = analysis::entry_at(node, at))
        list = words::with_item(list, Phrase::as_is(why::print({at, entry->term}) + " (" +
                                                    words::entry_label(*entry) + ")"));
    }
    if (!list.empty()) clauses_.push_back(phrase("{1}'s log ends with {2}", node.id, list));
  }

  const sim::ClusterView& view_;
  bool wanted_;
  std::vector<Phrase>& clauses_;
};

}  // namespace

bool is_too_low(std::uint64_t actual, scenario::Comparison comparison, std::uint64_t value,
                bool wanted) {
  const bool higher_fits = scenario::compare(value + 1, comparison, value) == wanted;
  const bool lower_fits = value > 0 && scenario::compare(value - 1, comparison, value) == wanted;
  return actual < value || (actual == value && higher_fits && !lower_fits);
}

Reason reason_at_failure(session::Session& session, const explain::LinePart& part) {
  Reason reason;
  const sim::ClusterView& view = session.view();
  const auto question =
      std::visit(QuestionChooser(view, part.wanted, reason.clauses), part.predicate.what);
  if (!question) return reason;
  const Phrase stopped = scenario::stopped_majority_words(view);
  if (!stopped.empty() && stopped != part.found && why::asks_for_missing_thing(*question))
    reason.clauses.insert(reason.clauses.begin(), stopped);
  reason.answer = ask_why(session, *question);
  return reason;
}

}  // namespace script
