// How a server receives snapshots, and how it connects the core to the transfers that
// kv/snapshot_sender.h sends.
#include <algorithm>
#include <utility>

#include "kv/server.h"
#include "raft/assert.h"
#include "raft/rules.h"

namespace kv {
namespace {

SnapshotId id_of(const SnapshotChunk& chunk) {
  return {chunk.snapshot->index, chunk.snapshot->term, chunk.count};
}

// True if the chunk's numbers and size fit its snapshot. A valid checksum does not prove that.
bool makes_sense(const SnapshotChunk& chunk) {
  if (chunk.number == 0 || chunk.number > chunk.count || chunk.snapshot->index.value == 0) {
    return false;
  }
  const Result<StreamInfo> info = decode_stream_info(chunk.snapshot->data);
  if (!info || info->chunks() != chunk.count) return false;
  const bool last = chunk.number == chunk.count;
  return last ? chunk.data.size() == info->bytes - (chunk.count - 1) * info->chunk_bytes
              : chunk.data.size() == info->chunk_bytes;
}

bool has(const StagedSnapshot& staged, std::uint64_t number) {
  return std::binary_search(staged.numbers.begin(), staged.numbers.end(), number);
}

// Returns the highest n such that the chunks 1 to n are all staged.
std::uint64_t through(const StagedSnapshot& staged) {
  std::uint64_t count = 0;
  while (count < staged.numbers.size() && staged.numbers[count] == count + 1) ++count;
  return count;
}

}  // namespace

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
    // Mistake snapshot-unchecked: skip the checksums, so that damaged rows spread to followers.
    const bool checked = !node_->mistakes().has(raft::Mistake::kSnapshotUnchecked);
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

// A leader that cannot read its own state halts, so that another leader can send the snapshot. In
// model 5 it stays leader and retries forever.
void Server::pump_transfers() {
  sender_.pump(options_.snapshot);
  if (raft::rule::kUnreadableStateHalts.in(node_->rules()) && !sender_.damage().empty()) {
    halt("it cannot read its state for a snapshot: " + sender_.damage());
  }
}

void Server::receive(const ChunkReply& reply) {
  if (!halted_.empty()) return;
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

void Server::receive(const SnapshotChunk& chunk) {
  if (!halted_.empty()) return;
  if (asks(Rule::kChunkDamaged, chunk.checksum != checksum_of(chunk))) {
    return answer_chunk(chunk, ChunkVerdict::kDamaged);
  }
  const bool stale = asks(Rule::kChunkStale, chunk.term < node_->term(), chunk.term.value);
  if (stale || !makes_sense(chunk)) return answer_chunk(chunk, ChunkVerdict::kNotNeeded);
  // During an install, ignore chunks. The reply is sent when the install is durable.
  if (asks(Rule::kChunkDuringInstall, installing_ > 0 || verified_by_)) return;
  // Mistake snapshot-replaces-log: a late copy of what was installed is received once more.
  const bool again = node_->mistakes().has(raft::Mistake::kSnapshotReplacesLog) &&
                     chunk.snapshot->index >= applied_;
  const raft::Index covered = chunk.snapshot->index;
  if (asks(Rule::kSnapshotNotNeeded, covered <= held_commit() && !again, covered.value)) {
    // A program of the user's own answers for itself. If it takes no calls now, it will be asked
    // again.
    if (node_->built_in() == nullptr && chunk.number == 1 && node_->takes_calls()) {
      step_snapshot(chunk.from, chunk.term, chunk.snapshot, chunk.said);
    }
    return answer_chunk(chunk, ChunkVerdict::kInstalled);
  }
  const auto& staged = store_->staged();
  // A late chunk of an older snapshot must not replace a newer one from the same leader. A leader
  // of a later term may replace any snapshot, even with an older one.
  const bool late = chunk.term < staged_term_ || (chunk.term == staged_term_ && staged &&
                                                  staged->id.index > chunk.snapshot->index);
  if (asks(Rule::kChunkOvertaken, late)) return answer_chunk(chunk, ChunkVerdict::kNotNeeded);
  if (asks(Rule::kChunksBeingDropped, staged_is_bad_)) return;
  const bool known = staged && staged->id == id_of(chunk) && has(*staged, chunk.number);
  if (asks(Rule::kChunkKnown, known, chunk.number))
    return answer_chunk(chunk, ChunkVerdict::kStaged);
  does(Rule::kStoresChunk, chunk.number, chunk.count);
  arrived_.push_back(std::make_shared<const SnapshotChunk>(chunk));
}

void Server::step_snapshot(raft::NodeId from, raft::Term term, const raft::SnapshotPtr& snapshot,
                           const raft::Context& said) {
  (void)node_->step({.type = raft::MessageType::kSnapshot,
                     .to = node_->id(),
                     .from = from,
                     .term = term,
                     .snapshot = snapshot,
                     .context = said});
}

// Returns the last committed entry that the log has. A damaged log lacks committed entries, and may
// need a snapshot for them.
raft::Index Server::held_commit() const { return std::min(node_->commit(), node_->last_index()); }

Result<Round> Server::stage_chunk() {
  RAFT_ASSERT(has_chunk());
  const ChunkPtr chunk = arrived_.front();
  arrived_.erase(arrived_.begin());
  Round round;
  // This round must not overtake a write that waits for disk space. The sender will resend.
  if (unwritten_log_) return round;
  // The install reads the staged chunks, so a chunk of another snapshot must not replace them.
  if (verified_ && verified_->id() != id_of(*chunk)) return round;
  const Status staged = store_->stage_chunk(id_of(*chunk), chunk->number, chunk->data);
  if (found_no_room(staged)) {
    // The sender will resend the chunk.
    notes_.push_back({.kind = NoteKind::kNoRoomForChunk, .chunk = chunk->number});
    return round;
  }
  if (!staged) {
    halt("its disk did not take a chunk of a snapshot");
    return staged.error();
  }
  staged_term_ = chunk->term;
  round.number = next_round_++;
  round.wrote = true;
  round.chunk = chunk->number;
  round.chunks = chunk->count;
  ChunkReply reply{node_->id(),
                   chunk->from,
                   chunk->term,
                   chunk->transfer,
                   ChunkVerdict::kStaged,
                   chunk->number,
                   through(*store_->staged())};
  Outstanding waits;
  waits.number = round.number;
  waits.wrote = true;
  waits.of_raft = false;
  waits.chunks.push_back({reply, chunk->snapshot, chunk->said});
  outstanding_.push_back(std::move(waits));
  return round;
}

// Sends most replies at once. Only kStaged waits until earlier writes are durable.
void Server::answer_chunk(const SnapshotChunk& chunk, ChunkVerdict verdict) {
  ChunkReply reply{node_->id(), chunk.from, chunk.term, chunk.transfer, verdict, chunk.number, 0};
  if (verdict != ChunkVerdict::kStaged) return send_chunk_answer(reply);
  reply.through = through(*store_->staged());
  Outstanding waits;
  waits.number = next_round_++;
  waits.of_raft = false;
  waits.chunks.push_back({reply, chunk.snapshot, chunk.said});
  outstanding_.push_back(std::move(waits));
  finish_rounds();
}

void Server::send_chunk_answer(ChunkReply reply) {
  reply.term = node_->term();
  chunk_replies_.push_back(std::make_shared<const ChunkReply>(reply));
}

// Called when a chunk is durable. After the last chunk, the core gets the snapshot.
void Server::chunk_staged(const ChunkAnswer& answer) {
  const ChunkReply& reply = answer.reply;
  const auto& staged = store_->staged();
  const raft::Snapshot& snapshot = *answer.snapshot;
  const bool current =
      staged && staged->id.index == snapshot.index && staged->id.term == snapshot.term;
  send_chunk_answer(reply);
  if (!current || verified_by_ || installing_ > 0 || reply.term < node_->term()) return;
  const std::uint64_t chunks = staged->id.chunks;
  if (!asks(Rule::kSnapshotWhole, reply.through == chunks, reply.through, chunks)) return;
  if (node_->takes_calls()) return hand_over_snapshot(answer);
  late_snapshot_ = answer;
}

// Passes the snapshot to the core. The next Ready shows whether the core installs it.
void Server::hand_over_snapshot(const ChunkAnswer& answer) {
  const ChunkReply& reply = answer.reply;
  if (!verify_staged(*answer.snapshot)) return;
  verified_by_ = reply;
  step_snapshot(reply.to, reply.term, answer.snapshot, answer.said);
}

// Reads the whole snapshot before the core gets it, so that a damaged one does not cause a failed
// write. The install reads it again.
bool Server::verify_staged(const raft::Snapshot& snapshot) {
  auto write = std::make_shared<SnapshotWrite>();
  write->index = snapshot.index;
  write->term = snapshot.term;
  write->config = snapshot.config;
  const auto read = [&]() -> Status {
    RAFT_TRY_ASSIGN(write->stream, decode_stream_info(snapshot.data));
    StreamReader reader([](const std::string& /*key*/, const Row& /*row*/) { return ok(); },
                        [](std::uint64_t /*client*/, const Session& /*session*/) { return ok(); });
    RAFT_TRY(store_->read_staged([&](std::string_view chunk) { return reader.feed(chunk); }));
    return reader.finish(write->stream);
  };
  if (const Status good = read(); asks(Rule::kSnapshotDamaged, !good)) {
    // The state is unchanged. The next maintain() drops the chunks, and the sender later sends them
    // again.
    staged_is_bad_ = true;
    notes_.push_back(
        {.kind = NoteKind::kDoesNotInstall, .entry = snapshot.index, .why = good.error().message});
    return false;
  }
  verified_ = std::move(write);
  return true;
}

// Loads the installed snapshot from the disk into memory.
Status Server::take_over_installed(const SnapshotWrite& write) {
  RAFT_TRY_ASSIGN(Rows rows, store_->load_rows());
  RAFT_TRY_ASSIGN(Sessions sessions, store_->load_sessions());
  machine_ = StateMachine(std::move(rows), std::move(sessions));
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
    // Model 5 refuses all of them, even those that have taken effect.
    if (knows_outcome(pending, index) ||
        !raft::rule::kOnlyHopelessRequestsAreRefused.in(node_->rules()))
      answer_unapplied(pending);
  }
}

// True if the server can know whether the request is part of a snapshot through `covered`. Only the
// client's session shows that. A missing session means that it is not, unless the table is full and
// the session may have expired.
bool Server::knows_outcome(const Pending& pending, raft::Index covered) const {
  if (pending.index > covered || pending.reads) return true;
  if (pending.client == 0) return false;
  const auto session = sessions().find(pending.client);
  if (session != sessions().end()) return session->second.sequence <= pending.sequence;
  return options_.session_limit == 0 || sessions().size() < options_.session_limit;
}

}  // namespace kv
