// Turns an answer of the user's program into the node's visible state and into events.
#include <algorithm>
#include <functional>
#include <utility>

#include "app/simulation/own_core/core.h"
#include "raft/node_name.h"
#include "raft/quorum.h"

namespace own {
namespace {

std::string number(raft::Index index) { return std::to_string(index.value); }

// Describes the first gap between the entries. Empty if there is none.
std::string gap_in(const std::vector<raft::EntryPtr>& entries, std::string_view where) {
  for (std::size_t i = 1; i < entries.size(); ++i) {
    if (entries[i]->index == raft::next_index(entries[i - 1]->index)) continue;
    return "has in '" + std::string(where) + "' entry " + number(entries[i]->index) + " behind " +
           number(entries[i - 1]->index);
  }
  return {};
}

}  // namespace

std::string OwnCore::fault_in(const OwnReady& ready) const {
  if (ready.hard_state && ready.hard_state->term < hard_state_.term) {
    return "takes its term back from " + std::to_string(hard_state_.term.value) + " to " +
           std::to_string(ready.hard_state->term.value);
  }
  raft::Index first = log_.first_index();
  raft::Index last = log_.last_index();
  raft::Index applied = applied_;
  if (ready.snapshot != nullptr) {
    if (ready.snapshot->index <= commit_) {
      return "installs a snapshot up to entry " + number(ready.snapshot->index) +
             ", though it has committed up to " + number(commit_);
    }
    if (offered_ == nullptr || offered_->index != ready.snapshot->index) {
      return "installs a snapshot up to entry " + number(ready.snapshot->index) +
             ", which it was not handed with this call";
    }
    first = raft::next_index(ready.snapshot->index);
    last = applied = ready.snapshot->index;
  }
  if (std::string gap = gap_in(ready.entries, "entries"); !gap.empty()) return gap;
  if (!ready.entries.empty()) {
    const raft::Index begin = ready.entries.front()->index;
    if (begin > raft::next_index(last)) {
      return "appends entry " + number(begin) + " to a log that ends at " + number(last);
    }
    if (begin < first) {
      return "writes entry " + number(begin) + ", and the log begins at " + number(first);
    }
    last = ready.entries.back()->index;
  }
  if (std::string gap = gap_in(ready.committed, "committed_entries"); !gap.empty()) return gap;
  if (!ready.committed.empty()) {
    const raft::Index begin = ready.committed.front()->index;
    if (begin > raft::next_index(applied)) {
      return "has entry " + number(begin) + " applied next, and the last one was " +
             number(applied);
    }
    if (ready.committed.back()->index > last) {
      return "commits entry " + number(ready.committed.back()->index) + ", and its log ends at " +
             number(last);
    }
  }
  for (const raft::Message& message : ready.messages) {
    if (message.from != id_ && message.from != raft::kNoNode) {
      return "sends a message in the name of " + raft::node_name(message.from);
    }
    if (message.to == id_ || message.to == raft::kNoNode) {
      return message.to == id_ ? "sends a message to itself" : "sends a message to nobody";
    }
  }
  return {};
}

void OwnCore::tell(const raft::Event& event) const {
  if (observer_ != nullptr) observer_->observe(event);
}

void OwnCore::infer_role(const OwnReady& ready) {
  for (const raft::Message& message : ready.messages) {
    if (message.term != hard_state_.term) continue;
    if (message.type == raft::MessageType::kVote) soft_state_.role = raft::Role::kCandidate;
    const bool leads = message.type == raft::MessageType::kAppend ||
                       message.type == raft::MessageType::kHeartbeat ||
                       message.type == raft::MessageType::kSnapshot;
    if (leads) soft_state_.role = raft::Role::kLeader;
  }
}

// Counts incoming votes and acknowledgements, because the program does not report them.
void OwnCore::count(const raft::Message& message, bool campaigns) {
  // Some programs leave the term out of their replies.
  if (message.term != hard_state_.term && message.term.value != 0) return;
  if (message.type == raft::MessageType::kAppendReply ||
      message.type == raft::MessageType::kHeartbeatReply) {
    // Some programs acknowledge without an index. Count that as the whole log.
    const raft::Index index =
        message.type == raft::MessageType::kAppendReply && message.index.value == 0
            ? log_.last_index()
            : message.index;
    raft::Index& known = acknowledged_[message.from];
    if (!message.reject) known = std::max(known, index);
  }
  if (message.type != raft::MessageType::kVoteReply || !campaigns) return;
  std::vector<raft::NodeId>& said = message.reject ? votes_.rejected : votes_.granted;
  if (std::count(said.begin(), said.end(), message.from) == 0) said.push_back(message.from);
  std::sort(said.begin(), said.end());
  tell({.kind = raft::EventKind::kVoteCounted,
        .peer = message.from,
        .granted = !message.reject,
        .votes = {static_cast<std::uint16_t>(votes_.granted.size()),
                  static_cast<std::uint16_t>(votes_.rejected.size()), 0},
        .term = hard_state_.term});
}

void OwnCore::take_over(const Answer& answer, const raft::Message* message) {
  const raft::HardState hard_before = hard_state_;
  const raft::SoftState soft_before = soft_state_;
  const raft::Index commit_before = commit_;
  if (answer.numbers) numbers_ = *answer.numbers;
  const OwnReady* ready = answer.ready.get();
  if (ready != nullptr && ready->hard_state) {
    hard_state_ = *ready->hard_state;
    commit_ = hard_state_.commit;
  }
  if (answer.status) {
    const OwnStatus& status = *answer.status;
    hard_state_.term = status.term.value_or(hard_state_.term);
    hard_state_.vote = status.vote.value_or(hard_state_.vote);
    soft_state_.leader = status.leader.value_or(soft_state_.leader);
    soft_state_.role = status.role.value_or(soft_state_.role);
    commit_ = status.commit.value_or(commit_);
    tells_role_ = tells_role_ || status.role;
    tells_leader_ = tells_leader_ || status.leader;
    timer_ = status.timer;
    progress_ = status.progress;
  }
  const bool new_term = hard_state_.term != hard_before.term;
  const bool acknowledges = message != nullptr && !new_term && raft::is_reply(message->type);
  const raft::Index majority_before = acknowledges ? acknowledged_by_majority() : raft::Index{};
  if (message != nullptr && !new_term) {
    count(*message, soft_before.role == raft::Role::kCandidate);
  }
  if (!tells_role_) {
    if (new_term) soft_state_.role = raft::Role::kFollower;
    if (ready != nullptr) infer_role(*ready);
  }
  if (new_term) {
    votes_ = {};
    acknowledged_.clear();
    snapshots_wanted_.clear();
  }
  if (new_term && hard_state_.vote == id_) votes_.granted = {id_};
  if (soft_state_.role != raft::Role::kLeader) snapshots_sent_.clear();

  const raft::NodeId from = message != nullptr ? message->from : raft::kNoNode;
  if (new_term) {
    const bool heard = message != nullptr && message->term == hard_state_.term;
    tell({.kind = raft::EventKind::kTermChanged,
          .reason = heard ? raft::Reason::kHigherTermSeen : raft::Reason::kNone,
          .peer = heard ? from : raft::kNoNode,
          .term = hard_state_.term});
  }
  if (ready != nullptr) tell_refusals(*ready, message);
  const bool kept = ready == nullptr || take_over_log(*ready, message);
  const bool campaigns_again = new_term && soft_state_.role == raft::Role::kCandidate &&
                               hard_state_.vote == id_ && message == nullptr;
  if (soft_state_ != soft_before || campaigns_again) tell_role(soft_before.role, message);
  if (ready != nullptr) tell_votes(*ready);
  if (commit_ != commit_before) tell_commit(commit_before, answer, message);
  if (acknowledges) tell_held_commit(majority_before);
  if (!kept) {
    halt(
        "its program replaces entries of its log that it has applied already, with its answer to " +
        last_call());
  }
  if (ready == nullptr || !halted_.empty()) return;
  open_ = answer.ready;
  stage_ = Stage::kWrite;
}

// The program does not say why its role changed, so report only what is visible from outside.
void OwnCore::tell_role(raft::Role before, const raft::Message* message) const {
  raft::Event event{.kind = raft::EventKind::kRoleChanged};
  if (message != nullptr) event.peer = message->from;
  event.role = soft_state_.role;
  event.leader = soft_state_.leader;
  event.term = hard_state_.term;
  if (event.role == raft::Role::kLeader && before != raft::Role::kLeader) {
    event.reason = raft::Reason::kWonElection;
    event.votes = {static_cast<std::uint16_t>(votes_.granted.size()),
                   static_cast<std::uint16_t>(votes_.rejected.size()),
                   static_cast<std::uint16_t>(raft::majority_of(config_.voters.size()))};
  }
  tell(event);
}

bool OwnCore::take_over_log(const OwnReady& ready, const raft::Message* message) {
  const bool of_leader = message != nullptr && (message->type == raft::MessageType::kAppend ||
                                                message->type == raft::MessageType::kSnapshot);
  const raft::NodeId leader = of_leader ? message->from : raft::kNoNode;
  if (ready.snapshot != nullptr) {
    log_.reset(raft::next_index(offered_->index));
    base_term_ = offered_->term;
    config_ = offered_->config;
    applied_ = offered_->index;
    commit_ = std::max(commit_, offered_->index);
    tell({.kind = raft::EventKind::kSnapshotRestored,
          .peer = leader,
          .term = offered_->term,
          .index = offered_->index});
  }
  if (ready.entries.empty()) return true;
  // Skip the entries that the program repeats unchanged.
  auto changed = ready.entries.begin();
  while (changed != ready.entries.end() && log_.contains((*changed)->index) &&
         *log_.at((*changed)->index) == **changed) {
    ++changed;
  }
  const bool some = changed != ready.entries.end();
  const raft::Index from = some ? (*changed)->index : raft::next_index(ready.entries.back()->index);
  const raft::Index last = log_.last_index();
  if (from <= last) {
    const raft::Term before = log_.at(from)->term;
    log_.truncate_from(from);
    tell({.kind = raft::EventKind::kTruncated,
          .reason = raft::Reason::kConflict,
          .peer = leader,
          .term = before,
          .index = from,
          .other_term = some ? (*changed)->term : raft::Term{}});
  }
  if (some) {
    for (auto entry = changed; entry != ready.entries.end(); ++entry) log_.push_back(*entry);
    tell({.kind = raft::EventKind::kAppended,
          .reason = of_leader ? raft::Reason::kLeaderSaid : raft::Reason::kNone,
          .peer = leader,
          .term = log_.at(log_.last_index())->term,
          .index = from,
          .other_index = log_.last_index()});
  }
  return from > last || from > applied_;
}

// Reports a new commit index. On a leader, the event also lists the nodes that hold the entry, but
// only if the leader has already written that entry itself.
void OwnCore::tell_commit(raft::Index before, const Answer& answer,
                          const raft::Message* message) const {
  raft::Event event{.kind = raft::EventKind::kCommitAdvanced};
  event.index = commit_;
  event.other_index = before;
  if (soft_state_.role != raft::Role::kLeader && message != nullptr) {
    event.reason = raft::Reason::kLeaderSaid;
    event.peer = message->from;
  }
  const bool unwritten = answer.ready != nullptr && !answer.ready->entries.empty() &&
                         answer.ready->entries.front()->index <= commit_;
  if (soft_state_.role == raft::Role::kLeader && !progress_.empty() && !unwritten) {
    for (const auto& [node, peer] : progress_) {
      if (node == id_ || peer.match >= commit_) event.members.push_back(node);
    }
    if (progress_.count(id_) == 0) {
      event.members.push_back(id_);
      std::sort(event.members.begin(), event.members.end());
    }
    event.reason = raft::Reason::kHeldByMajority;
  }
  tell(event);
}

void OwnCore::tell_votes(const OwnReady& ready) const {
  for (const raft::Message& message : ready.messages) {
    const bool pre_vote = message.type == raft::MessageType::kPreVoteReply;
    if (message.type != raft::MessageType::kVoteReply && !pre_vote) continue;
    tell({.kind = message.reject ? raft::EventKind::kVoteRefused : raft::EventKind::kVoteGranted,
          .peer = message.to,
          .granted = !message.reject,
          .pre_vote = pre_vote,
          .term = hard_state_.term});
  }
}

// The `index` of a refusal means something else to each program, so the event describes the append.
// It has a reason only if Raft has one.
void OwnCore::tell_refusals(const OwnReady& ready, const raft::Message* message) const {
  for (const raft::Message& reply : ready.messages) {
    if (reply.type != raft::MessageType::kAppendReply || !reply.reject) continue;
    raft::Event event{.kind = raft::EventKind::kAppendRefused, .peer = reply.to};
    const bool answers = message != nullptr && message->from == reply.to;
    if (answers && message->term < hard_state_.term) {
      event.reason = raft::Reason::kTermOlder;
      event.term = message->term;
      event.other_term = hard_state_.term;
      event.request = true;
    } else if (answers && message->type == raft::MessageType::kAppend) {
      const Result<raft::Term> own = term_at(message->index);
      event.term = message->log_term;
      event.index = message->index;
      event.other_term = own ? *own : raft::Term{};
      event.other_index = log_.last_index();
      if (own && *own != message->log_term) event.reason = raft::Reason::kPreviousDiffers;
      if (message->index > log_.last_index()) event.reason = raft::Reason::kPreviousMissing;
    } else if (answers && message->type == raft::MessageType::kSnapshot) {
      continue;
    }
    tell(event);
  }
}

raft::Index OwnCore::acknowledged_by_majority() const {
  if (soft_state_.role != raft::Role::kLeader || config_.voters.empty()) return {};
  std::vector<raft::Index> held;
  for (const raft::NodeId voter : config_.voters) {
    const auto known = acknowledged_.find(voter);
    const raft::Index index = known == acknowledged_.end() ? raft::Index{} : known->second;
    held.push_back(voter == id_ ? log_.last_index() : index);
  }
  std::sort(held.begin(), held.end(), std::greater<>());
  return held[held.size() / 2];
}

// Reports an entry of an earlier term that has just reached a majority and is not committed.
void OwnCore::tell_held_commit(raft::Index majority_before) const {
  const raft::Index majority = acknowledged_by_majority();
  if (majority <= std::max(majority_before, commit_) || !log_.contains(majority)) return;
  const raft::Term term = log_.at(majority)->term;
  if (term == hard_state_.term) return;
  raft::Event event{.kind = raft::EventKind::kCommitHeld,
                    .reason = raft::Reason::kOldTermNotCounted,
                    .term = term,
                    .index = majority,
                    .other_term = hard_state_.term,
                    .other_index = commit_};
  for (const raft::NodeId voter : config_.voters) {
    const auto known = acknowledged_.find(voter);
    if (voter == id_ || (known != acknowledged_.end() && known->second >= majority))
      event.members.push_back(voter);
  }
  tell(event);
}

}  // namespace own
