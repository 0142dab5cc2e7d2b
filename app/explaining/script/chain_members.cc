#include "app/explaining/script/chain_members.h"

#include <algorithm>
#include <variant>

#include "app/explaining/why/moment.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/analysis/majority.h"
#include "app/support/words/lists.h"

namespace script {
namespace {

using sim::Fact;
using sim::FactKind;
using words::phrase;

// Tells how the node's voters last changed, and what that did to the majority.
void tell_new_majority(Chain& chain, const sim::NodeView& node) {
  const raft::ConfState* before = nullptr;
  const Fact* change = chain.past.latest([&](const Fact& fact) {
    if (fact.node != node.id || fact.kind != FactKind::kConfig) return false;
    before = chain.past.members_before(fact);
    return before != nullptr && before->voters != fact.config.voters;
  });
  if (change == nullptr || change->config.voters != node.config.voters) return;
  if (!node.config.outgoing.empty()) return chain.add(change);
  analysis::Nodes added = node.config.voters;
  std::erase_if(added, [&](raft::NodeId id) { return analysis::lists(before->voters, id); });
  const std::size_t was = analysis::majority_of(before->voters.size());
  const std::size_t is = analysis::majority_of(node.config.voters.size());
  chain.say(is > was ? phrase("adding {1} to the voters raised the majority from {2} to {3}",
                              words::named_nodes(added), was, is)
                     : phrase("since the change of members, a majority is {1} of the voters {2}",
                              is, words::node_list(node.config.voters)),
            {change});
}

}  // namespace

void recall_learners(Chain& chain) {
  chain.recall(phrase(
      "a learner gets the log, but it does not vote or campaign, and its copies do not count "
      "(thesis §4.2.1)"));
}

bool tell_missing_majority(Chain& chain, const sim::NodeView* node) {
  const sim::NodeView* counter = node;
  for (const sim::NodeView& one : chain.view.nodes) {
    if (!analysis::is_up(one) || (node != nullptr && one.id != node->id)) continue;
    if (analysis::reach_of(chain.view, one).is_majority()) return false;
    if (counter == nullptr || one.applied > counter->applied) counter = &one;
  }
  if (counter == nullptr || !analysis::is_up(*counter)) return false;
  tell_new_majority(chain, *counter);
  if (!counter->config.outgoing.empty())
    chain.recall(
        phrase("a joint configuration needs a majority of the old voters, and one of the new "
               "voters (§6)"));
  if (!counter->config.learners.empty()) recall_learners(chain);
  chain.recall(phrase(
      "a commit and an election each need more than half of all voters, and not only of those "
      "that can be reached (§5.2)"));
  return true;
}

void tell_members(Chain& chain, raft::NodeId node) {
  const Fact* change = chain.past.latest(node, FactKind::kConfig);
  const Fact* refusal = chain.past.latest([](const Fact& fact) {
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    return note != nullptr ? note->kind == kv::NoteKind::kDoesNotChange
                           : fact.has_core && fact.core.kind == raft::EventKind::kProposalDropped &&
                                 analysis::refuses_change(fact.core.reason);
  });
  if (change != nullptr && refusal != nullptr && change->id < refusal->id) chain.quote(change);
  chain.quote(refusal);
  chain.quote(change);
  if (refusal != nullptr && refusal->core.reason == raft::Reason::kPendingConfChange)
    chain.recall(phrase(
        "a leader accepts only one change of members at a time, and does not keep the others for "
        "later (thesis §4.1)"));
}

}  // namespace script
