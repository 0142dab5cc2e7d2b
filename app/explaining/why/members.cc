#include "app/explaining/why/members.h"

#include <algorithm>

#include "raft/conf_change.h"
#include "raft/quorum.h"

namespace why {
namespace {

bool removes(const raft::EntryPtr& entry, NodeId node) {
  if (!entry || entry->type == raft::EntryType::kNormal) return false;
  const auto change = raft::decode_conf_change(entry->type, entry->data);
  const raft::ConfChangeSingle removal{raft::ConfChangeType::kRemoveNode, node};
  return change && std::count(change->changes.begin(), change->changes.end(), removal) != 0;
}

// REQUIRES: the node is not among the newest members.
bool was_removed(const Moment& moment, NodeId node) {
  const NodeView* booted = moment.boot != nullptr ? moment.boot->node(node) : nullptr;
  for (const NodeView* itself : {booted, moment.view.node(node)}) {
    if (itself != nullptr && raft::is_member(itself->config, node)) return true;
  }
  if (moment.is_trace()) return false;  // its entries have no types
  // A change may also remove a node that has never been a member.
  const auto lists_it = [node](const Fact& fact) { return raft::is_member(fact.config, node); };
  if (moment.latest(lists_it) == nullptr) return false;
  const NodeView& informed = best_informed(moment);
  for (raft::Index index = std::min(informed.applied, informed.last); index >= informed.first;
       index = raft::previous_index(index)) {
    if (removes(informed.log->entry(index), node)) return true;
  }
  return false;
}

}  // namespace

const NodeView& best_informed(const Moment& moment) {
  // A disk that cannot be read has no members.
  const auto knows_less = [](const NodeView& a, const NodeView& b) {
    return std::pair(!a.config.voters.empty(), a.applied) <
           std::pair(!b.config.voters.empty(), b.applied);
  };
  return *std::max_element(moment.view.nodes.begin(), moment.view.nodes.end(), knows_less);
}

std::optional<Phrase> no_voter(const Moment& moment, const NodeView& counter, NodeId node) {
  if (counter.config.voters.empty() || raft::is_voter(counter.config, node)) return std::nullopt;
  const raft::ConfState& newest = best_informed(moment).config;
  if (raft::is_voter(newest, node)) {
    if (counter.id == node) return phrase("{1} does not know yet that it is a voter", node);
    return phrase("{1} is a voter, but {2} does not know that yet", node, counter.id);
  }
  if (raft::is_learner(newest, node)) return phrase("{1} is a learner", node);
  if (was_removed(moment, node)) return phrase("{1} was removed from the cluster", node);
  return phrase("{1} is not a member", node);
}

std::optional<Phrase> left_out_unawares(const Moment& moment, const NodeView& node) {
  const raft::ConfState& newest = best_informed(moment).config;
  if (!raft::is_voter(node.config, node.id) || raft::is_voter(newest, node.id)) return std::nullopt;
  if (raft::is_learner(newest, node.id))
    return phrase("{1} was made a learner, and does not know it", node.id);
  return phrase("{1} was removed from the cluster, and does not know it", node.id);
}

}  // namespace why
