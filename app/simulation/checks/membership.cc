#include "app/simulation/checks/membership.h"

#include "app/support/words/lists.h"

#include <algorithm>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

using sim::FactKind;
using Nodes = std::vector<NodeId>;

bool has(const Nodes& nodes, NodeId id) {
  return std::find(nodes.begin(), nodes.end(), id) != nodes.end();
}

// Returns true if `some` contains more than half of the nodes in `of`, or if `of` is empty.
template <class Some>
bool majority(const Nodes& of, const Some& some) {
  std::uint64_t in = 0;
  for (const NodeId id : of) in += std::find(some.begin(), some.end(), id) != some.end() ? 1 : 0;
  return of.empty() || 2 * in > of.size();
}

template <class Some>
bool decides(const raft::ConfState& config, const Some& some) {
  return majority(config.voters, some) && majority(config.outgoing, some);
}

bool votes(const raft::ConfState& config, NodeId id) {
  return has(config.voters, id) || has(config.outgoing, id);
}

std::uint64_t differences(const Nodes& a, const Nodes& b) {
  std::uint64_t count = 0;
  for (const NodeId id : a) count += has(b, id) ? 0 : 1;
  for (const NodeId id : b) count += has(a, id) ? 0 : 1;
  return count;
}

// Returns true if every majority of `before` overlaps every majority of `after`. That holds in
// three cases: at most one voter differs, the old voters become the outgoing half, or the outgoing
// half is dropped (thesis 4.1 and 4.3).
bool meet(const raft::ConfState& before, const raft::ConfState& after) {
  if (!after.outgoing.empty() && before.outgoing.empty()) return after.outgoing == before.voters;
  if (!before.outgoing.empty()) return after.voters == before.voters;
  return differences(before.voters, after.voters) <= 1;
}

Phrase names(const Nodes& nodes) {
  return nodes.empty() ? phrase("nobody") : words::node_list(nodes);
}

Phrase in_words(const raft::ConfState& config) {
  return config.outgoing.empty()
             ? names(config.voters)
             : phrase("{1} and {2}", names(config.outgoing), names(config.voters));
}

Phrase goes_by(NodeId node, const raft::ConfState& config) {
  return phrase("{1} goes by the members {2}", node, in_words(config));
}

}  // namespace

void MembershipChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  if (fact.node == raft::kNoNode) return;
  Node& node = nodes_[fact.node];
  const NodeModel* before = model.find(fact.node);
  if (before == nullptr || before->term != fact.term) node.votes.clear();
  switch (fact.kind) {
    case FactKind::kStart:
    case FactKind::kRestart:
      node = {};
      if (!fact.config.voters.empty()) node.config = fact.config;
      node.source = source_of(fact);
      for (const raft::EntryPtr& entry : fact.entries) {
        if (entry->type != raft::EntryType::kNormal) node.changes[entry->index] = node.source;
      }
      return;
    case FactKind::kAppend:
      return appended(fact, node, findings);
    case FactKind::kTruncate:
      node.changes.erase(node.changes.lower_bound(fact.core.index), node.changes.end());
      return;
    case FactKind::kSnapshot:
      node.by_snapshot = true;
      node.changes.clear();
      // An own core has no separate fact for the snapshot's members.
      if (!fact.config.voters.empty()) {
        node.config = fact.config;
        node.source = source_of(fact);
      }
      return;
    case FactKind::kConfig:
      return configured(fact, node, findings);
    case FactKind::kApply:
      return applied(fact, node, findings);
    case FactKind::kCommit:
      return committed(fact, node, findings);
    case FactKind::kRole:
      return campaigned(fact, node, findings);
    case FactKind::kNote:
      if (counts_vote(fact)) node.votes.insert(fact.core.peer);
      return;
    case FactKind::kCrash:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kHalt:
    case FactKind::kTerm:
    case FactKind::kVote:
    case FactKind::kDurable:
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
    case FactKind::kCommand:
    case FactKind::kRequest:
      return;
  }
}

void MembershipChecks::appended(const sim::Fact& fact, Node& node, Findings& findings) {
  if (fact.entries.empty()) return;
  node.changes.erase(node.changes.lower_bound(fact.entries.front()->index), node.changes.end());
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->type == raft::EntryType::kNormal) continue;
    const bool own = fact.role == Role::kLeader && entry->term == fact.term;
    const auto open = node.changes.upper_bound(fact.applied);
    if (own && open != node.changes.end()) {
      findings.add(Property::kMembership, fact,
                   phrase("{1} appends a change of members, entry {2}, before it has applied that "
                          "of entry {3}",
                          fact.node, entry->index, open->first),
                   note_of(open->second, phrase("{1} appends a change of members, entry {2}",
                                                fact.node, open->first)),
                   {fact.node});
    }
    node.changes[entry->index] = source_of(fact);
  }
}

void MembershipChecks::committed(const sim::Fact& fact, const Node& node,
                                 Findings& findings) const {
  // Only leaders count replicas. A follower takes the commit index from its leader.
  if (!node.config || fact.core.members.empty() || fact.role != Role::kLeader) return;
  if (decides(*node.config, fact.core.members)) return;
  findings.add(Property::kMembership, fact,
               phrase("{1} commits entry {2}, which {3} hold: no majority of {4}", fact.node,
                      fact.core.index, names(fact.core.members), in_words(*node.config)),
               note_of(node.source, goes_by(fact.node, *node.config)), {fact.node});
}

void MembershipChecks::campaigned(const sim::Fact& fact, Node& node, Findings& findings) const {
  if (!node.config || fact.role == Role::kFollower) return;
  const FactNote by = note_of(node.source, goes_by(fact.node, *node.config));
  // A trace may leave out which votes were counted. A core always reports them.
  const bool votes_known = fact.has_core || !node.votes.empty();
  // A leader has voted for itself, but a user's own core does not report that vote.
  std::set<NodeId> granted = node.votes;
  granted.insert(fact.node);
  if (!votes(*node.config, fact.node)) {
    findings.add(Property::kMembership, fact,
                 phrase("{1} campaigns, but it is none of the voters {2}", fact.node,
                        in_words(*node.config)),
                 by, {fact.node});
  } else if (fact.role == Role::kLeader && votes_known && !decides(*node.config, granted)) {
    findings.add(
        Property::kMembership, fact,
        phrase("{1} leads term {2} with the votes of {3}: no majority of {4}", fact.node, fact.term,
               names({node.votes.begin(), node.votes.end()}), in_words(*node.config)),
        by, {fact.node});
  }
}

void MembershipChecks::configured(const sim::Fact& fact, Node& node, Findings& findings) {
  if (fact.config.voters.empty()) return;
  // A snapshot may skip several changes at once.
  const bool leaps = std::exchange(node.by_snapshot, false);
  if (node.config && !leaps && !meet(*node.config, fact.config)) {
    findings.add(Property::kMembership, fact,
                 phrase("{1} goes from the members {2} to {3}: majorities of the two need not meet",
                        fact.node, in_words(*node.config), in_words(fact.config)),
                 note_of(node.source, goes_by(fact.node, *node.config)), {fact.node});
  }
  node.config = fact.config;
  node.source = source_of(fact);
}

// After a node has applied a membership change, compares its configuration with that of the first
// node that applied the same change.
void MembershipChecks::applied(const sim::Fact& fact, const Node& node, Findings& findings) {
  if (!node.config) return;
  Index last;
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->type != raft::EntryType::kNormal) last = entry->index;
  }
  if (last.value == 0) return;
  const auto [first, fresh] = agreed_.try_emplace(last, Agreed{*node.config, node.source});
  if (fresh || first->second.config == *node.config) return;
  const Agreed& agreed = first->second;
  const NodeId other = agreed.source.node;
  findings.add(
      Property::kMembership, fact,
      phrase("behind the change of entry {1} {2} has the members {3}, but {4} has {5}", last,
             fact.node, in_words(*node.config), other, in_words(agreed.config)),
      note_of(agreed.source, phrase("{1} has the members {2}", other, in_words(agreed.config))),
      {fact.node, other});
}

}  // namespace check
