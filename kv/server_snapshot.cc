// Connects a server's core, rounds and requests to the snapshots that it sends and receives
// (kv/snapshot_sender.h, kv/snapshot_receiver.h).
#include <algorithm>
#include <utility>

#include "kv/server.h"

namespace kv {
// ---------------------------------------------------------------- sending

// Replaces each MsgSnap with a transfer in chunks.
void Server::start_transfers(std::vector<raft::Message>& messages) {
  const bool leads = node_->role() == raft::Role::kLeader;
  if (!leads) sender_.stop(*store_);
  for (const raft::Message& message : messages) {
    if (leads && message.type == raft::MessageType::kSnapshot) sender_.begin(node_->id(), message);
  }
  if (leads && store_->take_snapshot_wanted()) {
    does(Rule::kMakesSnapshot);
    bool checked = true;
    // Mistake: skip the checksums, so that damaged rows spread to followers.
    if (wrong(Mistake::kSnapshotUnchecked)) checked = false;
    sender_.make(*store_, options_.snapshot, [&]() -> Result<std::unique_ptr<StateView>> {
      if (past_ == nullptr || past_->index().value == 0) return store_->freeze(checked);
      return view_of(past_);
    });
  }
  std::erase_if(messages, [](const raft::Message& message) {
    return message.type == raft::MessageType::kSnapshot;
  });
  if (!sender_.idle()) pump_transfers();
}

// Tells the core how transfers ended, and goes on with the others.
void Server::report_transfers() {
  for (const auto& [to, delivered] : sender_.take_reports()) {
    node_->report_snapshot(to, delivered);
  }
  pump_transfers();
}

// A leader that cannot read its own state halts, so that another leader can send the snapshot.
void Server::pump_transfers() {
  sender_.pump(options_.snapshot);
  if (wrong(Mistake::kUnreadableStateLeads)) return;
  if (!sender_.damage().empty()) {
    halt("it cannot read its state for a snapshot: " + sender_.damage());
  }
}

void Server::receive(const ChunkReply& reply) {
  if (!halted_.empty()) return;
  // A higher term counts in any reply.
  if (figure_2() && reply.term > node_->term()) {
    (void)node_->step({.type = raft::MessageType::kAppendReply,
                       .to = reply.to,
                       .from = reply.from,
                       .term = reply.term,
                       .reject = true});
  }
  if (asks(Rule::kChunkReplyAtFollower, node_->role() != raft::Role::kLeader)) return;
  does(Rule::kSendsMoreChunks);
  sender_.received(reply);
  report_transfers();
}

std::vector<Note> Server::take_notes() {
  std::vector<Note> notes = node_->take_notes();
  const std::vector<Note> sent = sender_.take_notes();
  notes.insert(notes.end(), sent.begin(), sent.end());
  notes.insert(notes.end(), notes_.begin(), notes_.end());
  notes_.clear();
  return notes;
}

// ---------------------------------------------------------------- receiving

// In figure 13 each chunk is a call of its own, so the core takes its term and resets its timer.
void Server::hear(const SnapshotChunk& chunk) {
  if (chunk.term < node_->term() || chunk.checksum != checksum_of(chunk)) return;
  (void)node_->step({.type = raft::MessageType::kSnapshot,
                     .to = chunk.to,
                     .from = chunk.from,
                     .term = chunk.term,
                     .snapshot = chunk.snapshot,
                     .context = raft::Context(raft::kNotDone)});
  // Step 6: a node that keeps its log still drops the entries that the snapshot covers.
  compact_goal_ = std::max(compact_goal_, chunk.snapshot->index);
}

void Server::receive(const SnapshotChunk& chunk) {
  if (!halted_.empty()) return;
  if (figure_2()) hear(chunk);
  if (std::optional<ChunkAnswer> answer = receiver_.receive(as_receiver(), chunk)) {
    if (!replaces_waiting_answer(*answer)) answer_when_durable(*std::move(answer), false);
    finish_rounds();
  }
}

Result<Round> Server::stage_chunk() {
  const ChunkPtr chunk = receiver_.take_chunk();
  Round round;
  // This round must not overtake a write that waits for disk space. The sender will resend.
  if (chunk == nullptr || unwritten_log_) return round;
  const Result<ChunkAnswer> answer = receiver_.stage(as_receiver(), *chunk);
  if (found_no_room(answer ? ok() : Status(answer.error()))) {
    // The sender will resend the chunk.
    notes_.push_back({.kind = NoteKind::kNoRoomForChunk, .chunk = chunk->number});
    return round;
  }
  if (!answer) {
    halt("its disk did not take a chunk of a snapshot");
    return answer.error();
  }
  round.number = answer_when_durable(*answer, true);
  round.wrote = true;
  round.chunk = chunk->number;
  round.chunks = chunk->count;
  return round;
}

std::uint64_t Server::answer_when_durable(ChunkAnswer answer, bool wrote) {
  Outstanding& waits = outstanding_.emplace_back();
  waits.number = next_round_++;
  waits.wrote = wrote;
  waits.of_raft = false;
  waits.chunks.push_back(std::move(answer));
  return waits.number;
}

// Loads the installed snapshot from the disk into memory.
Status Server::take_over_installed(const SnapshotWrite& write) {
  RAFT_TRY_ASSIGN(Rows rows, store_->load_rows());
  RAFT_TRY_ASSIGN(Sessions sessions, store_->load_sessions());
  machine_ = StateMachine(std::move(rows), std::move(sessions));
  unsaved_.reset();
  applied_ = write.index;
  // Entries that the snapshot covers need not be applied.
  std::erase_if(to_apply_,
                [&](const raft::EntryPtr& entry) { return entry->index <= write.index; });
  if (unwritten_apply_) {
    answers_.insert(answers_.end(), unwritten_apply_->answers.begin(),
                    unwritten_apply_->answers.end());
    unwritten_apply_.reset();
  }
  compact_goal_ = std::max(compact_goal_, write.index);
  counted_from_ = counted_to_ = write.index;
  log_bytes_ = 0;
  if (node_->built_in() == nullptr) {
    if (past_) earlier_pasts_.push_back(past_);
    past_ = std::make_shared<const PastState>(machine_, write.index, write.term, write.config,
                                              write.stream.conf_version);
  }
  sender_.stop(*store_);
  answer_covered(write.index, write.term);
  drop_deferred(write.index);
  return ok();
}

// The snapshot has the effect of the entries that it covers, so they must not be applied after it.
void Server::drop_deferred(raft::Index covered) {
  if (deferred_.empty() || deferred_.front()->index > covered) return;
  const raft::Index last = std::min(deferred_.back()->index, covered);
  does(Rule::kSnapshotOvertakes, deferred_.front()->index.value, last.value);
  while (!deferred_.empty() && deferred_.front()->index <= covered) deferred_.pop_front();
  answer_reads();
}

// Answers the waiting proposals that a snapshot through this entry has settled.
void Server::answer_covered(raft::Index index, raft::Term term) {
  while (!pending_.empty() && is_settled(pending_.front(), index, term)) {
    const Pending pending = pending_.front();
    pending_.pop_front();
    bool known = knows_outcome(pending, index);
    // Mistake: refuse all of them, even those that have taken effect.
    if (wrong(Mistake::kOpenRequestIsRefused)) known = true;
    if (known) answer_unapplied(pending);
  }
}

// True if the server can know whether the request is part of a snapshot through `covered`. Only the
// sessions show that. A missing session proves something only if it cannot have expired.
bool Server::knows_outcome(const Pending& pending, raft::Index covered) const {
  if (pending.index > covered || pending.reads) return true;
  if (pending.client == 0) return false;
  const auto session = sessions().find(pending.client);
  const bool found = session != sessions().end();
  if (found && session->second.sequence >= pending.sequence)
    return session->second.sequence == pending.sequence;
  if (wrong(Mistake::kAnySessionProves))
    return found || options_.session_limit == 0 || sessions().size() < options_.session_limit;
  return has_sessions_from(pending.index);
}

}  // namespace kv
