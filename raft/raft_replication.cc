// How a leader's entries and snapshots get to its followers (paper section 5.3 and 7; flow control
// as in etcd).
#include <algorithm>
#include <utility>

#include "raft/raft.h"
#include "raft/reports.h"

namespace raft {
namespace {

constexpr std::uint64_t kMostRepeatedBytes = 512;

}  // namespace

void Raft::broadcast_append() {
  for (auto& [id, peer] : progress_) {
    if (id != config_.id) owe_append(id, peer, true);
  }
}

// Figure 2's heartbeat: each follower gets an AppendEntries from its nextIndex on, even if the last
// one is still unanswered.
void Raft::repeat_appends() {
  for (auto& [id, peer] : progress_) {
    if (std::exchange(peer.paused, false)) peer.repeats = true;
  }
  broadcast_append();
}

// A follower hears nothing while its snapshot is read, so that must not wait for a heartbeat.
void Raft::ask_for_snapshot_again() {
  for (auto& [id, peer] : progress_) {
    if (id != config_.id && peer.next < log_.first_index()) owe_append(id, peer, true);
  }
}

// Marks that the follower should get an append. The next Ready sends it, so all proposals until
// then share one message.
void Raft::owe_append(NodeId to, Progress& peer, bool even_if_empty) {
  if (!config_.coalesce_appends) {
    send_append(to, peer, even_if_empty);
    return;
  }
  peer.owed = true;
  peer.owed_empty = peer.owed_empty || even_if_empty;
}

// The loop sends several appends only if the entries exceed Config::max_size_per_message.
void Raft::send_all(NodeId to, Progress& peer) {
  while (send_append(to, peer, false)) {
  }
}

// REQUIRES: this node leads.
void Raft::flush_appends() {
  for (auto& [id, peer] : progress_) {
    if (!peer.owed) continue;
    peer.owed = false;
    if (!send_append(id, peer, std::exchange(peer.owed_empty, false))) continue;
    send_all(id, peer);
  }
}

bool Raft::append_sendable(const Progress& peer, bool even_if_empty) const {
  if (peer.is_paused()) return false;
  // The follower needs a snapshot. etcd sends one only if the follower has answered recently.
  if (!log_.knows_term(previous_index(peer.next))) return peer.recently_active || figure_2();
  // At the in-flight limit, send only empty appends. They reveal whether earlier ones were lost.
  const bool full =
      peer.state == ProgressState::kReplicate && peer.inflights.full(inflight_limits(peer));
  return even_if_empty || (!full && peer.next <= log_.last_index());
}

// Sends the follower its missing entries, up to max_size_per_message. Returns false if it sent
// nothing.
bool Raft::send_append(NodeId to, Progress& peer, bool even_if_empty) {
  if (!append_sendable(peer, even_if_empty)) return false;
  const Index previous = previous_index(peer.next);
  if (asks(Rule::kNeedsSnapshot, !log_.knows_term(previous), to)) return send_snapshot(to, peer);
  Message append{.type = MessageType::kAppend,
                 .to = to,
                 .log_term = log_.term_or_zero(previous),
                 .index = previous,
                 .commit = log_.committed()};
  const bool may_carry =
      peer.state != ProgressState::kReplicate || !peer.inflights.full(inflight_limits(peer));
  std::uint64_t most_bytes = config_.max_size_per_message;
  // A follower that is down must not cost all its missing entries at every heartbeat.
  if (figure_2() && peer.repeats) most_bytes = std::min(most_bytes, kMostRepeatedBytes);
  if (may_carry && peer.next <= log_.last_index())
    append.entries = log_.entries(peer.next, most_bytes);
  if (figure_2() && append.entries.empty()) append.type = MessageType::kHeartbeat;
  std::uint64_t bytes = 0;
  for (const EntryPtr& entry : append.entries) bytes += entry->data.size();
  peer.sent_entries(append.entries.size(), bytes, inflight_limits(peer));
  peer.sent_commit = log_.committed();
  send(std::move(append));
  return true;
}

// Sends a snapshot, because the entries that the follower needs are compacted.
bool Raft::send_snapshot(NodeId to, Progress& peer) {
  if (etcd() && !peer.recently_active) return false;
  Result<SnapshotPtr> snapshot = log_.storage().snapshot();
  if (!snapshot && snapshot.error().code != Code::kUnavailable) {
    halt("the disk cannot read the snapshot");
    return false;
  }
  // The follower's next reply causes a retry.
  if (asks(Rule::kSnapshotNotMade, !snapshot, to)) return false;
  const Index index = (*snapshot)->index;
  if (next_index(index) < log_.first_index()) return false;  // too old: wait for a newer one
  report().about_to_send_snapshot(to, peer, **snapshot);
  peer.become_snapshot(index);
  report().snapshot_sent(to, peer, index);
  send({.type = MessageType::kSnapshot, .to = to, .snapshot = *std::move(snapshot)});
  return true;
}

// A lost append leaves a gap in the pipeline, so go back to probing.
void Raft::report_unreachable(NodeId peer) {
  Progress* progress = find_progress(progress_, peer);
  if (halted_ != nullptr || role_ != Role::kLeader || progress == nullptr) return;
  if (progress->state == ProgressState::kReplicate) progress->become_probe();
  report().unreachable(peer, *progress);
}

void Raft::report_snapshot(NodeId peer, bool delivered) {
  Progress* progress = find_progress(progress_, peer);
  if (halted_ != nullptr || role_ != Role::kLeader || progress == nullptr) return;
  if (progress->state != ProgressState::kSnapshot) return;
  if (!delivered) progress->pending_snapshot = {};
  progress->become_probe();
  // Pause until the follower acknowledges the snapshot or, if it was lost, answers a heartbeat.
  progress->paused = true;
}

}  // namespace raft
