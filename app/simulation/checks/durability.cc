#include "app/simulation/checks/durability.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

Phrase disk_text(const NodeModel& disk, NodeId id) {
  return disk.durable_vote == raft::kNoNode
             ? phrase("the disk of {1} holds term {2}, no vote and entries up to {3}", id,
                      disk.durable_term, disk.disk.last())
             : phrase("the disk of {1} holds term {2}, the vote for {3} and entries up to {4}", id,
                      disk.durable_term, disk.durable_vote, disk.disk.last());
}

bool vote_is_durable(const NodeModel& disk, Term term, NodeId candidate) {
  // If the disk holds a later term, the vote was stored earlier and the reply was only slow.
  return disk.durable_term > term || (disk.durable_term == term && disk.durable_vote == candidate);
}

std::optional<Phrase> vote_reply_fault(const sim::Fact& fact, const NodeModel& disk) {
  const raft::Message& reply = *fact.content;
  if (reply.reject || vote_is_durable(disk, reply.term, reply.to)) return std::nullopt;
  return phrase("{1} tells {2} of its vote in term {3} before it is on its disk", fact.node,
                reply.to, reply.term);
}

std::optional<Phrase> append_reply_fault(const sim::Fact& fact, const NodeModel& node,
                                         const NodeModel& disk) {
  const raft::Message& reply = *fact.content;
  if (reply.reject) return std::nullopt;
  if (reply.term > disk.durable_term) {
    return phrase("{1} acknowledges entries up to {2} in term {3} before that term is on its disk",
                  fact.node, reply.index, reply.term);
  }
  // A reply in the current term refers to the current log. A late reply from an older term refers
  // to a log that may have been replaced since.
  const bool of_this_log = reply.term == node.term && node.log.has(reply.index);
  const bool on_disk = of_this_log ? disk.disk.holds(reply.index, node.log.term_at(reply.index))
                                   : reply.index <= disk.disk.last();
  if (on_disk) return std::nullopt;
  return phrase("{1} acknowledges entries up to {2} in term {3} before they are on its disk",
                fact.node, reply.index, reply.term);
}

std::optional<Phrase> own_commit_fault(const sim::Fact& fact, const NodeModel& node,
                                       const NodeModel& disk) {
  const auto& members = fact.core.members;
  const bool counts_itself = std::find(members.begin(), members.end(), fact.node) != members.end();
  if (!counts_itself || !node.log.has(fact.commit) ||
      disk.disk.holds(fact.commit, node.log.term_at(fact.commit))) {
    return std::nullopt;
  }
  return phrase("{1} commits {2} and counts itself before the entry is on its disk", fact.node,
                entry_name(fact.commit, node.log.term_at(fact.commit)));
}

std::optional<Phrase> own_vote_fault(const sim::Fact& fact, const NodeModel& disk) {
  if (vote_is_durable(disk, fact.term, fact.node)) return std::nullopt;
  return phrase("{1} counts its own vote in term {2} before it is on its disk", fact.node,
                fact.term);
}

// Returns the text of a violation if `fact` promises a vote or an entry that `disk` does not hold.
// Otherwise returns nullopt.
std::optional<Phrase> fault_of(const sim::Fact& fact, const NodeModel& node,
                               const NodeModel& disk) {
  if (fact.kind == sim::FactKind::kSend && fact.content && fact.node != raft::kNoNode) {
    if (fact.content->type == raft::MessageType::kVoteReply) return vote_reply_fault(fact, disk);
    if (fact.content->type == raft::MessageType::kAppendReply) {
      return append_reply_fault(fact, node, disk);
    }
  } else if (fact.kind == sim::FactKind::kCommit && fact.role == Role::kLeader) {
    return own_commit_fault(fact, node, disk);
  } else if (counts_vote(fact) && fact.core.peer == fact.node) {
    return own_vote_fault(fact, disk);
  }
  return std::nullopt;
}

void add(const sim::Fact& fact, const NodeModel& disk, Phrase text, bool ordered,
         Findings& findings) {
  Violation violation =
      violation_at(Property::kDurableBeforeAck, fact, std::move(text),
                   note_of(disk.durable_source, disk_text(disk, fact.node)), {fact.node});
  violation.ordered = ordered;
  findings.add(std::move(violation));
}

}  // namespace

void DurabilityChecks::note_removal(const sim::Fact& fact) {
  constexpr std::size_t kMostRemovals = 32;
  if (is_start(fact.kind)) removals_.erase(fact.node);
  const bool truncates = fact.kind == sim::FactKind::kTruncate;
  if (!truncates && fact.kind != sim::FactKind::kSnapshot) return;
  std::vector<Removal>& removals = removals_[fact.node];
  if (removals.size() == kMostRemovals) removals.erase(removals.begin());
  removals.push_back({fact.term, truncates ? fact.core.index : raft::next_index(fact.last)});
}

// While a disk is full, replies wait, and one later write stores all that has happened meanwhile.
// If a later leader has replaced the acknowledged entries by then, they never reach the disk. The
// disk and the messages are the same as if the node had stored the entries and then replaced them.
bool DurabilityChecks::is_replaced_since(const sim::Fact& fact, const NodeModel& disk) const {
  if (fact.kind != sim::FactKind::kSend || !fact.content ||
      fact.content->type != raft::MessageType::kAppendReply)
    return false;
  const auto removals = removals_.find(fact.node);
  return removals != removals_.end() &&
         std::any_of(removals->second.begin(), removals->second.end(), [&](const Removal& one) {
           return fact.content->term < one.term && one.term <= disk.durable_term &&
                  one.from <= fact.content->index &&
                  raft::previous_index(one.from) <= disk.disk.last();
         });
}

void DurabilityChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  note_removal(fact);
  const NodeModel& node = model.node(fact.node);
  if (fact.disk_lied) {
    // The disk has just lied about a sync, so the model still matches the disk's real contents.
    lies_.try_emplace(fact.node, Lie{node, false});
  } else if (!lies_.empty()) {
    lies_.erase(fact.node);
  }
  if (auto text = fault_of(fact, node, node); text && !is_replaced_since(fact, node)) {
    return add(fact, node, *std::move(text), false, findings);
  }
  const auto lie = lies_.find(fact.node);
  if (lie == lies_.end() || lie->second.reported) return;
  if (auto text = fault_of(fact, node, lie->second.before)) {
    lie->second.reported = true;
    add(fact, lie->second.before, phrase("{1}: the disk has only said so", *text), true, findings);
  }
}

}  // namespace check
