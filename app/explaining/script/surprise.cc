#include "app/explaining/script/surprise.h"

#include <algorithm>
#include <variant>

#include "app/explaining/script/chain_elections.h"
#include "app/explaining/script/chain_entries.h"
#include "app/explaining/script/chain_members.h"
#include "app/explaining/script/chain_requests.h"
#include "app/explaining/script/part_reasons.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/node_number.h"

namespace script {
namespace {

using sim::FactKind;
using words::phrase;

// Starts the chain for each kind of predicate.
class ChainChooser {
 public:
  ChainChooser(Chain& chain, bool wanted) : chain_(chain), view_(chain.view), wanted_(wanted) {}

  void operator()(const scenario::LeaderIs& p) const { leadership(p.node, wanted_); }
  void operator()(const scenario::NoLeader&) const { leadership({}, !wanted_); }
  void operator()(const scenario::RoleIs& p) const {
    using enum sim::RoleName;
    const sim::NodeView* node = view_.node(p.node);
    if (node == nullptr) return;
    if (node->role == kLearner && p.role != kLeader) recall_learners(chain_);
    if (p.role == kLeader || analysis::leads(*node))
      return leadership(p.node, !analysis::leads(*node));
    if (node->state == sim::NodeState::kDown) return stop(*node);
    if (p.role == kLearner || p.role == kNone || node->role == kLearner || node->role == kNone)
      return tell_members(chain_, p.node);
    tell_campaigning(chain_, *node);
  }
  void operator()(const scenario::IsUp& p) const {
    if (const sim::NodeView* node = view_.node(p.node)) stop(*node);
  }
  void operator()(const scenario::IsHalted& p) const { (*this)(scenario::IsUp{p.node}); }
  void operator()(const scenario::NumberIs& p) const {
    using enum scenario::Number;
    const sim::NodeView* node = view_.node(p.node);
    if (node == nullptr) return;
    const std::uint64_t actual = scenario::number_of(*node, p.number);
    const bool is_low = is_too_low(actual, p.comparison, p.value, wanted_);
    // The highest number that would have been right.
    const std::uint64_t most =
        p.value - (p.value > 0 && scenario::compare(p.value, p.comparison, p.value) != wanted_);
    if (p.number == kTerm)
      return is_low ? tell_low_term(chain_, *node) : tell_high_term(chain_, *node, {most});
    if (p.number == kFirst || (p.number == kLength && is_low)) tell_compaction(chain_, *node);
    if (p.number == kFirst) return;
    const bool counts_commits = p.number == kCommit || p.number == kApplied;
    if (!is_low) {
      if (counts_commits && most == 0 &&
          tell_restart_with_store(chain_, p.node, chain_.past.latest(p.node, FactKind::kAppend)))
        return;
      const std::uint64_t gone = p.number == kLength ? node->first.value - 1 : 0;
      return long_log(*node, {most + gone}, {actual + gone});
    }
    counts_commits ? tell_late_commit(chain_, *node) : tell_short_log(chain_, *node);
    recall_what_is_no_entry(p.value);
  }
  void operator()(const scenario::VoteIs& p) const {
    if (const sim::NodeView* node = view_.node(p.node))
      tell_vote(chain_, *node, wanted_ ? p.vote : raft::kNoNode);
  }
  void operator()(const scenario::LogIs& p) const {
    const sim::NodeView* node = view_.node(p.node);
    if (node == nullptr || !wanted_) return;
    raft::Index same = raft::previous_index(node->first);
    for (const auto& [index, term] : p.entries) {
      if (index < node->first) return tell_compaction(chain_, *node);
      const raft::Term own = analysis::term_in_log(*node, index);
      if (own == term) {
        same = index;
        continue;
      }
      tell_entry(chain_, {index, term}, p.node);
      if (own.value != 0) tell_surplus(chain_, *node, raft::previous_index(index), index);
      return recall_what_is_no_entry(index.value);
    }
    long_log(*node, same, node->last);
  }
  void operator()(const scenario::ResultIs& p) const {
    if (p.request != 0 && p.request <= view_.requests.size())
      tell_answer(chain_, view_.requests[p.request - 1]);
  }
  void operator()(const scenario::SnapshotsAre& p) const {
    const std::uint64_t actual = scenario::snapshots_begun(view_, p.from, p.to);
    if (!is_too_low(actual, p.comparison, p.value, wanted_))
      return tell_snapshot(chain_, p.from, p.to);
    const sim::NodeView* sender = view_.node(p.from != raft::kNoNode ? p.from : view_.leader);
    if (sender != nullptr && sender->first.value == 1)
      chain_.say(phrase("{1}'s log is not compacted", sender->id));
  }
  void operator()(const scenario::MatchIs&) const {
    chain_.recall(phrase(
        "a match index records what the follower has confirmed to this leader, and not what it has "
        "now (figure 2)"));
  }
  void operator()(const scenario::DisksAre& p) const { entry(p.index, p.term); }
  void operator()(const scenario::IsCommitted& p) const { entry(p.index, p.term); }
  void operator()(const scenario::VotersAre&) const { tell_members(chain_, view_.leader); }
  template <class Other>
  void operator()(const Other&) const {}

 private:
  void leadership(raft::NodeId id, bool wants_leader) const {
    const sim::NodeView* node = view_.node(id != raft::kNoNode ? id : view_.leader);
    if (node != nullptr && node->role == sim::RoleName::kLearner) recall_learners(chain_);
    if (node != nullptr)
      wants_leader ? tell_not_leading(chain_, *node) : tell_leading(chain_, *node);
  }
  void stop(const sim::NodeView& node) const {
    chain_.quote(chain_.past.latest([&](const sim::Fact& fact) {
      return fact.node == node.id &&
             (fact.kind == FactKind::kCrash || fact.kind == FactKind::kRestart ||
              fact.kind == FactKind::kPause || fact.kind == FactKind::kResume ||
              fact.kind == FactKind::kHalt);
    }));
  }
  void long_log(const sim::NodeView& node, raft::Index expected, raft::Index actual) const {
    if (expected.value != 0 ||
        !tell_restart(chain_, node.id, chain_.past.latest(node.id, FactKind::kAppend)))
      tell_surplus(chain_, node, expected, actual);
  }
  void entry(raft::Index index, raft::Term term) const {
    if (term.value == 0) term = analysis::committed_term(view_, index);
    tell_entry(chain_, {index, term}, {});
    recall_what_is_no_entry(index.value);
  }
  // People who count entries may count more than there is.
  void recall_what_is_no_entry(std::uint64_t index) const {
    const auto reaches = [&](const sim::NodeView& node) { return node.last.value >= index; };
    if (std::none_of(view_.nodes.begin(), view_.nodes.end(), reaches) && !chain_.has_rule() &&
        view_.open_requests.empty() && view_.leader != raft::kNoNode)
      chain_.recall(
          phrase("a heartbeat adds no entry to the log, and nor does a read without read=log"));
  }

  Chain& chain_;
  const sim::ClusterView& view_;
  bool wanted_;
};

}  // namespace

void follow_back(Chain& chain, const explain::LinePart& part) {
  std::visit(ChainChooser(chain, part.wanted), part.predicate.what);
}

void tell_majority_for(Chain& chain, const why::Answer& answer) {
  const sim::ClusterView& view = chain.view;
  const why::Question& question = answer.question;
  if (!answer.holds || !why::asks_for_missing_thing(question) ||
      question.asks == why::Asks::kBehind)
    return;
  const sim::NodeView* counter = view.node(view.leader);
  if (question.asks == why::Asks::kNotLeader) {
    counter = view.node(question.node);
  } else if (question.asks == why::Asks::kNotAnswered) {
    const sim::NodeView* asked = view.node(view.requests[question.request - 1].asked);
    if (asked != nullptr && analysis::leads(*asked)) counter = asked;
  } else if (question.asks != why::Asks::kNoLeader) {
    if (analysis::committed_index(view) >= question.entry.index) return;
    for (const sim::NodeView& node : view.nodes) {
      if (analysis::leads(node) && analysis::entry_in_log(node, question.entry)) counter = &node;
    }
  }
  const bool has_candidate =
      std::any_of(view.nodes.begin(), view.nodes.end(), analysis::is_candidate);
  if (!tell_missing_majority(chain, counter) && view.leader == raft::kNoNode && !has_candidate &&
      !chain.has_rule())
    recall_timeout(chain);
}

}  // namespace script
