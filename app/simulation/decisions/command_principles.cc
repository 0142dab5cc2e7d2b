// What each kind of command means in Raft. A user's wrong belief is often about a command that has
// had no part in the result, so no rule of a node would recall this.
#include <variant>

#include "app/simulation/decisions/rows.h"

namespace decisions::rows {
namespace {

// clang-format off
constexpr const char* kCutLinks = tr_later("a cut link loses the messages of its direction, and no other node passes them on");
constexpr const char* kLossIsRepaired = tr_later("Raft expects messages to get lost: a leader sends its entries again, a candidate starts another election, and a client repeats its request (§5.5)");
constexpr const char* kOrderIsFree = tr_later("a message may arrive late or out of order, and is judged by the term and the log that its receiver has then (§5.1)");
constexpr const char* kCopiesCountOnce = tr_later("a copy of a message adds nothing, because each node's vote and each node's entry counts only once (§5.5)");

const char* principle_of_disk(sim::DiskFaultKind fault) {
  using enum sim::DiskFaultKind;
  if (fault == kOk) return nullptr;
  if (fault == kFull || fault == kFullAt) return tr_later("a node with a full disk keeps running, but it stores nothing, and so it confirms no entry and grants no vote");
  if (fault == kLie) return tr_later("a disk that lies makes its node confirm what a crash will lose, and Raft assumes that no disk does that (figure 2)");
  if (fault == kRotLog || fault == kRotVote || fault == kRotKv || fault == kMisdirect)
    return tr_later("a node finds damage by a checksum, but only when it reads that part of its disk, such as at a restart");
  return kFailedWriteHalts;
}

struct CommandPrinciple {
  const char* operator()(const auto& /*other*/) const { return nullptr; }
  const char* operator()(const sim::Cut&) const { return kCutLinks; }
  const char* operator()(const sim::Partition&) const { return kCutLinks; }
  const char* operator()(const sim::LinksOnly&) const { return kCutLinks; }
  const char* operator()(const sim::Drop&) const { return kLossIsRepaired; }
  const char* operator()(const sim::Hold&) const { return kOrderIsFree; }
  const char* operator()(const sim::DelayBy&) const { return kOrderIsFree; }
  const char* operator()(const sim::Duplicate&) const { return kCopiesCountOnce; }
  const char* operator()(const sim::SetLink& link) const {
    if (link.duplicate && link.duplicate->numerator > 0) return kCopiesCountOnce;
    if (link.loss && link.loss->numerator > 0) return kLossIsRepaired;
    return link.delay ? kOrderIsFree : nullptr;
  }
  const char* operator()(const sim::SetClock&) const {
    return tr_later("all timers of a node run on its own clock, so a slow clock makes a leader's heartbeats rarer and a follower's elections later (§5.6)");
  }
  const char* operator()(const sim::Pause&) const { return kPauseKeepsState; }
  const char* operator()(const sim::DiskFault& fault) const { return principle_of_disk(fault.kind); }
  const char* operator()(const sim::Compact&) const {
    return tr_later("a compaction drops only applied entries from the log: the store keeps their effects, and later entries keep their indexes (§7)");
  }
  const char* operator()(const sim::Transfer&) const {
    return tr_later("a leader that hands over first brings the target up to date, and then tells it to start an election (thesis §3.10)");
  }
  const char* operator()(const sim::Change& asked) const {
    if (asked.change.transition == raft::ConfTransition::kExplicit)
      return tr_later("with joint=explicit, the joint configuration lasts until “change leave” (§6)");
    return tr_later("a change of members is an entry, and each node uses the new members once it has applied it; a removed node keeps running, but gets no more entries (thesis §4.2)");
  }
  const char* operator()(const sim::SetOption& set) const { return principle_of_option(set.key); }

  // The first row that depends on an option explains it.
  static const char* principle_of_option(const std::string& key) {
    for (const auto table : {world_rules(), server_rules(), core_rules()}) {
      for (const RuleInfo& row : table) {
        if (row.yes.options == key && row.yes.principle != nullptr) return row.yes.principle;
      }
    }
    return nullptr;
  }
};
// clang-format on

}  // namespace

const char* principle_of_command(const Decision& decision) {
  return std::visit(CommandPrinciple(), static_cast<const sim::AnyCommand&>(*decision.command));
}

}  // namespace decisions::rows
