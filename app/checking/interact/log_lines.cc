#include "app/checking/interact/log_lines.h"

#include <array>

#include "app/checking/interact/format.h"
#include "app/support/characters/unicode.h"
#include "raft/raft.h"

namespace interact {
namespace {

using raft::Step;
using raft::StepKind;

// Each list is in the order of its enum.
constexpr std::array kLevels = {"DEBUG", "INFO", "WARN", "ERROR", "FATAL", "NONE"};
constexpr std::array kChanges = {"AddNode", "RemoveNode", "UpdateNode", "AddLearnerNode"};
constexpr std::array kTransitions = {"Auto", "JointImplicit", "JointExplicit"};

std::string me(const Step& step) { return hex(step.core->config().id.value); }
std::string type(const Step& step) { return std::string(raft::core_name(step.message->type)); }
std::string from(const Step& step) { return hex(step.message->from.value); }
std::string term(const Step& step) { return decimal(step.core->term().value); }
std::string members(const Step& step) { return config_text(step.core->members()); }

std::string last_entry(const Step& step) {
  const raft::RaftLog& log = step.core->log();
  return "logterm: " + decimal(log.last_term().value) +
         ", index: " + decimal(log.last_index().value);
}

// Formats a log line about a vote request, in this form:
// `1 [logterm: 1, index: 11, vote: 1] VERB MsgVote PREPOSITION 2 [logterm: 1, index: 11] at term 1`
std::string vote_text(const Step& step, const char* verb, const char* preposition) {
  return me(step) + " [" + last_entry(step) + ", vote: " + hex(step.core->vote().value) + "] " +
         verb + " " + type(step) + " " + preposition + " " + from(step) +
         " [logterm: " + decimal(step.message->log_term.value) +
         ", index: " + decimal(step.message->index.value) + "] at term " + term(step);
}

// Formats a log line about a message from a higher or lower term, in this form:
// `1 [term: 1] VERB a MsgVote message with WHICH term from 2 [term: 2]`
std::string other_term_text(const Step& step, const char* verb, const char* which) {
  return me(step) + " [term: " + term(step) + "] " + verb + " a " + type(step) + " message with " +
         which + " term from " + from(step) + " [term: " + decimal(step.message->term.value) + "]";
}

std::string progress_of(const Step& step) {
  return "[" + progress_text(*step.progress, step.core->config()) + "]";
}

std::string snapshot_name(const raft::Snapshot& snapshot) {
  return "snapshot [index: " + decimal(snapshot.index.value) +
         ", term: " + decimal(snapshot.term.value) + "]";
}

std::string restore_text(const Step& step) {
  const raft::RaftLog& log = step.core->log();
  return "log [committed=" + decimal(log.committed().value) +
         ", applied=" + decimal(log.applied().value) +
         ", applying=" + decimal(log.applying().value) +
         ", unstable.offset=" + decimal(log.durable().value + 1) +
         ", unstable.offsetInProgress=" + decimal(log.handed_out().value + 1) +
         ", len(unstable.Entries)=" + decimal(log.last_index().value - log.durable().value) +
         "] starts to restore " + snapshot_name(*step.message->snapshot);
}

std::string single_text(const raft::ConfChangeSingle& single) {
  return "type:ConfChange" + name_of(single.type, kChanges) +
         " node_id:" + decimal(single.node.value);
}

std::string ignored_change_text(const Step& step) {
  std::string change;
  if (step.flag) {
    change = single_text(step.change->changes.front());
  } else {
    change = "transition:ConfChangeTransition" + name_of(step.change->transition, kTransitions);
    for (const raft::ConfChangeSingle& single : step.change->changes) {
      change += " changes:{" + single_text(single) + "}";
    }
  }
  std::string why = step.text;
  if (step.number > step.other_number) {
    why += " " + decimal(step.number) + " (applied to " + decimal(step.other_number) + ")";
  }
  return me(step) + " ignoring conf change " + change + " at config " + members(step) + ": " + why;
}

std::string snapshot_handled_text(const Step& step) {
  return me(step) + " [commit: " + decimal(step.core->log().committed().value) + "] " +
         (step.flag ? "restored " : "ignored ") + snapshot_name(*step.message->snapshot);
}

std::string sent_snapshot_text(const Step& step) {
  const raft::RaftLog& log = step.core->log();
  return me(step) + " [firstindex: " + decimal(log.first_index().value) +
         ", commit: " + decimal(log.committed().value) +
         "] sent snapshot[index: " + decimal(step.number) +
         ", term: " + decimal(step.other_number) + "] to " + hex(step.peer.value) + " " +
         progress_of(step);
}

std::string restored_text(const Step& step) {
  const raft::RaftLog& log = step.core->log();
  return me(step) + " [commit: " + decimal(log.committed().value) +
         ", lastindex: " + decimal(log.last_index().value) +
         ", lastterm: " + decimal(log.last_term().value) + "] restored " +
         snapshot_name(*step.message->snapshot);
}

std::string append_rejected_text(const Step& step) {
  const raft::Message& append = *step.message;
  const std::string index = ", index: " + decimal(append.index.value) + "]";
  return me(step) + " [logterm: " + decimal(step.core->log().term_or_zero(append.index).value) +
         index + " rejected MsgApp [logterm: " + decimal(append.log_term.value) + index + " from " +
         from(step);
}

std::string rejection_received_text(const Step& step) {
  const raft::Message& reply = *step.message;
  return me(step) + " received MsgAppResp(rejected, hint: (index " +
         decimal(reply.reject_hint.value) + ", term " + decimal(reply.log_term.value) + ")) from " +
         from(step) + " for index " + decimal(reply.index.value);
}

std::string mismatch_text(const Step& step) {
  const auto entry = [&](raft::Term of) {
    return "(" + decimal(step.number) + "," + decimal(of.value) + ")";
  };
  return "entry at (index,term)=" + entry(step.term) + " mismatched with entry at " +
         entry(step.other_term) + " in unstable log; ignoring";
}

std::string older_write_text(const Step& step) {
  return me(step) + " [term: " + term(step) +
         "] ignored entry appends from a MsgStorageAppendResp message with lower term [term: " +
         decimal(step.term.value) + "]";
}

}  // namespace

std::string level_name(Level level) { return name_of(level, kLevels); }

std::optional<Level> level_named(std::string_view name) {
  using characters::in_small_letters;
  for (std::size_t i = 0; i < kLevels.size(); ++i) {
    if (in_small_letters(kLevels[i]) == in_small_letters(name)) return static_cast<Level>(i);
  }
  return std::nullopt;
}

Level log_level_of(StepKind kind) {
  switch (kind) {
    case StepKind::kAppendRejected:
    case StepKind::kRejectionReceived:
    case StepKind::kProgressDecreased:
    case StepKind::kUnreachable:
    case StepKind::kSnapshotSent:
    case StepKind::kSnapshotPauses:
    case StepKind::kSnapshotRecovered:
      return Level::kDebug;
    case StepKind::kUnpromotable:
    case StepKind::kQuorumInactive:
      return Level::kWarn;
    case StepKind::kForgetRefused:
      return Level::kError;
    case StepKind::kBecameFollower:
    case StepKind::kBecamePreCandidate:
    case StepKind::kBecameCandidate:
    case StepKind::kBecameLeader:
    case StepKind::kStartsElection:
    case StepKind::kSentVoteRequest:
    case StepKind::kReceivedVoteReply:
    case StepKind::kCountedVotes:
    case StepKind::kHigherTerm:
    case StepKind::kLowerTermIgnored:
    case StepKind::kLeaseHolds:
    case StepKind::kCastVote:
    case StepKind::kRejectedVote:
    case StepKind::kConflictFound:
    case StepKind::kUnstableReplaced:
    case StepKind::kUnstableMissing:
    case StepKind::kUnstableMismatch:
    case StepKind::kWriteOfOlderTerm:
    case StepKind::kRestoreStarts:
    case StepKind::kRestored:
    case StepKind::kSnapshotHandled:
    case StepKind::kConfigSwitched:
    case StepKind::kAutoLeave:
    case StepKind::kConfChangeIgnored:
    case StepKind::kNoLeaderForProposal:
    case StepKind::kForgetsLeader:
    case StepKind::kTransferStarts:
    case StepKind::kTimeoutNowAtOnce:
    case StepKind::kTimeoutNowReceived:
      break;
  }
  return Level::kInfo;
}

std::string log_text(const Step& step) {
  const std::string id = me(step);
  const std::string peer = hex(step.peer.value);
  const std::string number = decimal(step.number);
  const std::string at_term = " at term " + term(step);
  switch (step.kind) {
    case StepKind::kBecameFollower:
      return id + " became follower" + at_term;
    case StepKind::kBecamePreCandidate:
      return id + " became pre-candidate" + at_term;
    case StepKind::kBecameCandidate:
      return id + " became candidate" + at_term;
    case StepKind::kBecameLeader:
      return id + " became leader" + at_term;
    case StepKind::kStartsElection:
      return id + " is starting a new election" + at_term;
    case StepKind::kUnpromotable:
      return id + " is unpromotable and can not campaign";
    case StepKind::kSentVoteRequest:
      return id + " [" + last_entry(step) + "] sent " + type(step) + " request to " +
             hex(step.message->to.value) + at_term;
    case StepKind::kReceivedVoteReply:
      return id + " received " + type(step) + (step.message->reject ? " rejection" : "") +
             " from " + from(step) + at_term;
    case StepKind::kCountedVotes:
      return id + " has received " + number + " " + type(step) + " votes and " +
             decimal(step.other_number) + " vote rejections";
    case StepKind::kHigherTerm:
      return other_term_text(step, "received", "higher");
    case StepKind::kLowerTermIgnored:
      return other_term_text(step, "ignored", "lower");
    case StepKind::kLeaseHolds:
      return vote_text(step, "ignored", "from") +
             ": lease is not expired (remaining ticks: " + number + ")";
    case StepKind::kCastVote:
      return vote_text(step, "cast", "for");
    case StepKind::kRejectedVote:
      return vote_text(step, "rejected", "from");
    case StepKind::kQuorumInactive:
      return id + " stepped down to follower since quorum is not active";
    case StepKind::kAppendRejected:
      return append_rejected_text(step);
    case StepKind::kRejectionReceived:
      return rejection_received_text(step);
    case StepKind::kProgressDecreased:
      return id + " decreased progress of " + peer + " to " + progress_of(step);
    case StepKind::kUnreachable:
      return id + " failed to send message to " + peer + " because it is unreachable " +
             progress_of(step);
    case StepKind::kConflictFound:
      return "found conflict at index " + number + " [existing term: " + decimal(step.term.value) +
             ", conflicting term: " + decimal(step.other_term.value) + "]";
    case StepKind::kUnstableReplaced:
      return "replace the unstable entries from index " + number;
    case StepKind::kUnstableMissing:
      return "entry at index " + number + " missing from unstable log; ignoring";
    case StepKind::kUnstableMismatch:
      return mismatch_text(step);
    case StepKind::kWriteOfOlderTerm:
      return older_write_text(step);
    case StepKind::kSnapshotSent:
      return sent_snapshot_text(step);
    case StepKind::kSnapshotPauses:
      return id + " paused sending replication messages to " + peer + " " + progress_of(step);
    case StepKind::kSnapshotRecovered:
      return id + " recovered from needing snapshot, resumed sending replication messages to " +
             peer + " " + progress_of(step);
    case StepKind::kRestoreStarts:
      return restore_text(step);
    case StepKind::kRestored:
      return restored_text(step);
    case StepKind::kSnapshotHandled:
      return snapshot_handled_text(step);
    case StepKind::kConfigSwitched:
      return id + " switched to configuration " + members(step);
    case StepKind::kAutoLeave:
      return "initiating automatic transition out of joint configuration " + members(step);
    case StepKind::kConfChangeIgnored:
      return ignored_change_text(step);
    case StepKind::kNoLeaderForProposal:
      return id + " no leader" + at_term + "; dropping proposal";
    case StepKind::kForgetsLeader:
      return id + " forgetting leader " + hex(step.core->leader().value) + at_term;
    case StepKind::kForgetRefused:
      return "ignoring MsgForgetLeader due to ReadOnlyLeaseBased";
    case StepKind::kTransferStarts:
      return id + " [term " + term(step) + "] starts to transfer leadership to " + peer;
    case StepKind::kTimeoutNowAtOnce:
      return id + " sends MsgTimeoutNow to " + peer + " immediately as " + peer +
             " already has up-to-date log";
    case StepKind::kTimeoutNowReceived:
      return id + " [term " + term(step) + "] received MsgTimeoutNow from " + from(step) +
             " and starts an election to get leadership.";
  }
  return {};
}

std::string new_core_text(const raft::NodeStatus& status, const raft::RawNode& node) {
  std::string peers;
  for (const raft::NodeId id : raft::voter_ids(status.config)) {
    peers += (peers.empty() ? "" : ",") + hex(id.value);
  }
  const raft::Index last = node.last_index();
  const auto last_term = node.term_at(last);
  return "newRaft " + hex(status.id.value) + " [peers: [" + peers +
         "], term: " + decimal(status.hard_state.term.value) +
         ", commit: " + decimal(status.hard_state.commit.value) +
         ", applied: " + decimal(status.applied.value) + ", lastindex: " + decimal(last.value) +
         ", lastterm: " + decimal(last_term ? last_term->value : 0) + "]";
}

}  // namespace interact
