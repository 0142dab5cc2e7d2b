// Detects messages whose fields contradict each other: the sender is broken, or the message was
// damaged. step() refuses them with an error and changes no state.
#include <algorithm>
#include <string>

#include "raft/raft.h"

namespace raft {
namespace {

// True if a number in the message is so large that adding to it could overflow.
bool beyond_any_log(const Message& message) {
  std::uint64_t all = message.term.value | message.log_term.value | message.index.value |
                      message.commit.value | message.reject_hint.value | message.commit_term.value;
  if (message.snapshot != nullptr) {
    all |= message.snapshot->index.value | message.snapshot->term.value;
  }
  return all >> 62 != 0;
}

// True if the entries could be part of the sender's log: indexes have no gaps, and terms neither
// decrease nor exceed the message's term.
bool is_stretch_of_log(const Message& message) {
  Index expected = next_index(message.index);
  Term least = message.log_term;
  for (const EntryPtr& entry : message.entries) {
    if (entry == nullptr || entry->index != expected || entry->term < least ||
        entry->term > message.term) {
      return false;
    }
    expected = next_index(expected);
    least = entry->term;
  }
  return true;
}

}  // namespace

Status Raft::check_message(const Message& message) const {
  const auto type = [&] { return std::string(core_name(message.type)); };
  const auto sender = [&] { return "from node " + std::to_string(message.from.value); };
  if (is_local(message.type)) {
    return Error{Code::kInvalidArgument,
                 type() + " is what a node tells itself, it cannot come from another"};
  }
  // A leader that has removed itself may still answer reads.
  bool from_leader = message.type == MessageType::kReadIndexReply && message.from == leader_;
  if (wrong(Mistake::kRemovedLeaderIsUnheard)) from_leader = false;
  if (is_reply(message.type) && !from_leader && find_progress(progress_, message.from) == nullptr) {
    return Error{Code::kNotFound, type() + " came " + sender() + ", which is not a member"};
  }
  if (const char* fault = fault_of(message)) {
    return Error{Code::kInvalidArgument, type() + " " + sender() + " " + fault};
  }
  return ok();
}

// Returns what is wrong with the message, as the end of a sentence, or null if it is valid.
const char* Raft::fault_of(const Message& message) const {
  if (message.type == MessageType::kPropose) {
    const bool nothing =
        message.entries.empty() ||
        std::find(message.entries.begin(), message.entries.end(), nullptr) != message.entries.end();
    return nothing ? "proposes nothing" : nullptr;
  }
  if (message.type == MessageType::kReadIndex || message.type == MessageType::kReadIndexReply) {
    // A read message has exactly one entry, which carries the caller's context.
    const bool has_one = message.entries.size() == 1 && message.entries.front() != nullptr;
    return has_one ? nullptr : "carries no context of a read";
  }
  if (message.type == MessageType::kTransferLeader || message.type == MessageType::kForgetLeader) {
    return nullptr;
  }
  // A node's messages to itself never cross the network. If one did arrive, handling it could make
  // this node its own follower.
  if (message.from == config_.id && !config_.hand_out_own_messages) {
    return "claims to come from this very node";
  }
  if (message.term.value == 0) return "has no term";
  if (beyond_any_log(message)) return "has a number that no log reaches";
  if (message.type == MessageType::kSnapshot &&
      (message.snapshot == nullptr || message.snapshot->index.value == 0)) {
    return "has no snapshot";
  }
  if (!is_stretch_of_log(message)) {
    return "has entries that are not a stretch of a log that ends in its term";
  }
  const bool acknowledges = message.type == MessageType::kAppendReply ||
                            (figure_2() && message.type == MessageType::kHeartbeatReply);
  if (acknowledges && message.term == term_ && role_ == Role::kLeader && !message.reject &&
      message.index > log_.last_index()) {
    return "acknowledges entries beyond the leader's log";
  }
  return nullptr;
}

}  // namespace raft
