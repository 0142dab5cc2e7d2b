#include "kv/snapshot_sender.h"

#include <algorithm>
#include <iterator>

#include "raft/assert.h"
#include "raft/quorum.h"

namespace kv {
namespace {

// How much of the state is read per tick, and per call, while a snapshot is made.
constexpr std::uint64_t kMakeBytesPerTick = 4 << 20;
constexpr std::uint64_t kMakePiece = 64 << 10;
// A snapshot that nobody asks for is kept for at least so many ticks.
constexpr std::uint64_t kKeepTicks = 20;
constexpr std::uint64_t kRetryTicks = 10;

}  // namespace

void SnapshotSender::follow_figure_2(std::uint64_t election_tick) {
  resend_ticks_ = std::clamp<std::uint64_t>(election_tick / 3, 1, kResendTicks);
  steady_state_ = raft::ProgressState::kProbe;
}

// ---------------------------------------------------------------- making

void SnapshotSender::make(Store& store, const SnapshotLimits& limits, const Freeze& freeze) {
  if (maker_ || now_ < next_try_) return;
  made_.reset();
  store.offer_snapshot(nullptr);
  auto view = freeze();
  if (!view) {
    next_try_ = now_ + kRetryTicks;
    return note({.kind = NoteKind::kCannotMake, .why = view.error().message});
  }
  note({.kind = NoteKind::kMakesSnapshot, .entry = (*view)->applied()});
  maker_.emplace(Maker{OwnedView(*std::move(view)), {}});
  maker_->info.chunk_bytes = limits.chunk_bytes;
  maker_->info.conf_version = maker_->view->conf_version();
}

void SnapshotSender::members_changed(Store& store, const raft::ConfState& members) {
  const std::vector<raft::NodeId> ids = raft::member_ids(members);
  const auto lacks_one = [&ids](const raft::ConfState& config) {
    return std::any_of(ids.begin(), ids.end(),
                       [&](raft::NodeId id) { return !raft::is_member(config, id); });
  };
  if (maker_ && lacks_one(maker_->view->config())) maker_.reset();
  // Keep the snapshot itself, since the core may already have asked to send it.
  if (made_ && lacks_one(made_->snapshot->config)) store.offer_snapshot(nullptr);
}

// Reads more of the state to compute its size and checksum. The bytes are discarded; each transfer
// reads them again from the same view.
void SnapshotSender::make_some(Store& store) {
  std::string piece;
  for (std::uint64_t read = 0; read < kMakeBytesPerTick; read += piece.size()) {
    piece.clear();
    const Result<bool> more = maker_->view->read(piece, kMakePiece);
    if (!more) {
      next_try_ = now_ + kRetryTicks;
      damage_ = more.error().message;
      note({.kind = NoteKind::kCannotMake, .why = damage_});
      return maker_.reset();
    }
    maker_->info.bytes += piece.size();
    maker_->info.checksum = stream_checksum(maker_->info.checksum, piece);
    if (*more) continue;
    auto snapshot = std::make_shared<raft::Snapshot>();
    snapshot->index = maker_->view->applied();
    snapshot->term = maker_->view->applied_term();
    snapshot->config = maker_->view->config();
    snapshot->data = encode(maker_->info);
    maker_->view->rewind();
    note({.kind = NoteKind::kSnapshotReady,
          .entry = snapshot->index,
          .chunks = maker_->info.chunks(),
          .bytes = maker_->info.bytes});
    made_.emplace(Made{std::move(maker_->view), snapshot, maker_->info, now_});
    maker_.reset();
    return store.offer_snapshot(std::move(snapshot));
  }
}

// ---------------------------------------------------------------- sending

void SnapshotSender::begin(raft::NodeId self, const raft::Message& message) {
  RAFT_ASSERT(made_ && made_->snapshot == message.snapshot);
  Transfer transfer;
  transfer.from = self;
  transfer.term = message.term;
  transfer.number = next_number_++;
  // A restarted leader counts from 1 again, and must not mistake an old reply for a new one.
  if (!wrong(Mistake::kTransferNumbersRepeat)) transfer.number += message.term.value << 32U;
  transfer.snapshot = made_->snapshot;
  transfer.said = message.context;
  transfer.info = made_->info;
  transfer.view = made_->view;
  transfer.heard = now_;
  made_->tick = now_;
  made_->sent = true;
  behind_.erase(message.to);
  transfers_.insert_or_assign(message.to, std::move(transfer));
}

// The next chunk of the stream, read from the view.
Result<ChunkPtr> SnapshotSender::next_chunk(raft::NodeId to, Transfer& transfer) {
  const std::uint64_t size = transfer.info.chunk_bytes;
  bool more = true;
  while (more && transfer.carry.size() < size) {
    RAFT_TRY_ASSIGN(more, transfer.view->read(transfer.carry, size - transfer.carry.size()));
  }
  auto chunk = std::make_shared<SnapshotChunk>();
  chunk->from = transfer.from;
  chunk->to = to;
  chunk->term = transfer.term;
  chunk->transfer = transfer.number;
  chunk->snapshot = transfer.snapshot;
  chunk->said = transfer.said;
  chunk->number = transfer.next++;
  chunk->count = transfer.info.chunks();
  chunk->data = transfer.carry.substr(0, size);
  transfer.carry.erase(0, size);
  chunk->checksum = checksum_of(*chunk);
  if (chunk->number == chunk->count) transfer.last = chunk;
  return ChunkPtr(std::move(chunk));
}

// Returns false, and ends the transfer, if the state cannot be read.
bool SnapshotSender::send_next(raft::NodeId to, Transfer& transfer) {
  Result<ChunkPtr> chunk = next_chunk(to, transfer);
  if (!chunk) {
    damage_ = chunk.error().message;
    finish(to, NoteKind::kNotReadable, damage_);
    return false;
  }
  // Skip chunks that the receiver has stored in an earlier transfer of the same snapshot.
  if ((*chunk)->number <= transfer.through) return true;
  budget_ -= std::min<std::uint64_t>(budget_, (*chunk)->data.size());
  transfer.out[(*chunk)->number] = {*chunk, now_ + resend_ticks_};
  chunks_.push_back(*std::move(chunk));
  return true;
}

// Starts waiting transfers while a stream is free, in the order in which they were asked for.
void SnapshotSender::start_next(std::uint64_t streams) {
  std::vector<std::pair<std::uint64_t, raft::NodeId>> waiting;
  for (const auto& [to, transfer] : transfers_) {
    const bool in_turn = !wrong(Mistake::kLowestIdGoesFirst);
    if (!transfer.started) waiting.emplace_back(in_turn ? transfer.number : 0, to);
  }
  std::sort(waiting.begin(), waiting.end());
  std::uint64_t running = transfers_.size() - waiting.size();
  for (const auto& [number, to] : waiting) {
    if (streams > 0 && running++ >= streams) return;
    Transfer& transfer = transfers_.at(to);
    transfer.started = true;
    transfer.heard = now_;
    begun_.push_back(to);
    note({.kind = NoteKind::kSendsSnapshot,
          .peer = to,
          .entry = transfer.snapshot->index,
          .chunks = transfer.info.chunks()});
  }
}

// True if the transfer may send a new chunk.
bool SnapshotSender::has_room(const Transfer& transfer, std::uint64_t window) {
  window = std::max<std::uint64_t>(window, 1);
  return transfer.started && transfer.next <= transfer.info.chunks() &&
         transfer.out.size() < window && transfer.next <= transfer.through + window;
}

void SnapshotSender::pump(const SnapshotLimits& limits) {
  start_next(limits.streams);
  paces_ = limits.rate > 0 && !wrong(Mistake::kChunksOverdrawRate);
  if (paces_) return send_paced(limits);
  for (auto at = transfers_.begin(); at != transfers_.end();) {
    const raft::NodeId to = at->first;
    Transfer& transfer = (at++)->second;  // finish() may remove it
    transfer.paced = false;
    // Only kChunksOverdrawRate gets here with a rate: one tick's budget pays for a chunk of any
    // size.
    while (has_room(transfer, limits.window) &&
           (limits.rate == 0 || budget_ >= std::min(limits.rate, transfer.info.chunk_bytes))) {
      if (!send_next(to, transfer)) break;
    }
  }
}

// Sends the chunks that are due, new or not, while the budget pays for them in full. The transfer
// that has waited longest goes first.
void SnapshotSender::send_paced(const SnapshotLimits& limits) {
  needed_ = 0;
  while (true) {
    auto first = transfers_.end();
    for (auto at = transfers_.begin(); at != transfers_.end(); ++at) {
      Transfer& transfer = at->second;
      transfer.paced = has_room(transfer, limits.window) || due_again(transfer) != 0;
      if (transfer.paced && (first == transfers_.end() || transfer.turn < first->second.turn))
        first = at;
    }
    if (first == transfers_.end()) return;
    Transfer& transfer = first->second;
    const StreamInfo& info = transfer.info;
    const std::uint64_t again = due_again(transfer);
    const std::uint64_t number = again != 0 ? again : transfer.next;
    // send_next() skips a chunk that the receiver has.
    if (again != 0 || number > transfer.through) {
      const std::uint64_t bytes =
          std::min(info.chunk_bytes, info.bytes - (number - 1) * info.chunk_bytes);
      if (bytes > budget_) {
        needed_ = bytes;
        return;
      }
      if (again != 0) budget_ -= bytes;
      transfer.turn = ++turns_;
      transfer.awaits_until = now_ + resend_ticks_;
    }
    if (again != 0) {
      send_again(transfer, again);
    } else {
      send_next(first->first, transfer);
    }
  }
}

std::uint64_t SnapshotSender::due_again(const Transfer& transfer) const {
  for (const auto& [number, sent] : transfer.out) {
    if (sent.again <= now_) return number;
  }
  // All chunks are stored, but the install is not confirmed. That reply may be lost, so ask again.
  const bool silent = now_ - std::max(transfer.heard, transfer.asked) >= resend_ticks_;
  return transfer.out.empty() && transfer.last && silent ? transfer.last->number : 0;
}

void SnapshotSender::send_again(Transfer& transfer, std::uint64_t number) {
  if (transfer.out.empty()) {
    transfer.asked = now_;
    return chunks_.push_back(transfer.last);
  }
  Sent& sent = transfer.out.at(number);
  sent.again = now_ + resend_ticks_;
  chunks_.push_back(sent.chunk);
}

void SnapshotSender::received(const ChunkReply& reply) {
  const auto found = transfers_.find(reply.from);
  if (found == transfers_.end() || found->second.number != reply.transfer) return;
  Transfer& transfer = found->second;
  switch (reply.verdict) {
    case ChunkVerdict::kDamaged: {
      const auto sent = transfer.out.find(reply.number);
      if (sent == transfer.out.end()) return;
      sent->second.again = now_;
      if (!paces_) send_again(transfer, reply.number);
      return;
    }
    case ChunkVerdict::kNotNeeded:
      return finish(reply.from, NoteKind::kNotNeeded);
    case ChunkVerdict::kInstalled:
      return finish(reply.from, NoteKind::kSnapshotArrived);
    case ChunkVerdict::kStaged:
      break;
  }
  const bool news = transfer.out.erase(reply.number) > 0 || reply.through > transfer.through;
  if (news) {
    transfer.heard = now_;
    transfer.paused_ticks = 0;
  }
  transfer.through = std::max(transfer.through, reply.through);
  transfer.out.erase(transfer.out.begin(), transfer.out.upper_bound(transfer.through));
}

void SnapshotSender::finish(raft::NodeId to, NoteKind how, const std::string& why) {
  const auto found = transfers_.find(to);
  if (found == transfers_.end()) return;
  const raft::Index index = found->second.snapshot->index;
  const bool delivered = how == NoteKind::kSnapshotArrived;
  note({.kind = how, .peer = to, .entry = index, .why = why});
  if (delivered) behind_[to] = {index, now_};
  // Otherwise followers that fail in turn would keep an old snapshot in use, and the log would
  // grow.
  if (!delivered && made_ && made_->snapshot == found->second.snapshot)
    made_->refused = !wrong(Mistake::kRefusedSnapshotStays);
  transfers_.erase(found);
  reports_.emplace_back(to, delivered);
}

void SnapshotSender::tick(Store& store, const raft::NodeStatus& leader,
                          const SnapshotLimits& limits, raft::Index wanted, std::uint64_t patience,
                          std::uint64_t election_tick) {
  ++now_;
  if (maker_) make_some(store);
  paces_ = limits.rate > 0 && !wrong(Mistake::kChunksOverdrawRate);
  if (paces_) {
    // Unused budget is kept only for the chunk that waits for it.
    budget_ = std::min(budget_, needed_) + limits.rate;
  } else if (limits.rate > 0) {
    budget_ = std::min(budget_ + limits.rate, std::max(limits.rate, limits.chunk_bytes));
  }
  for (const auto& [id, progress] : leader.progress) {
    if (const auto found = transfers_.find(id); found != transfers_.end()) {
      if (progress.state == raft::ProgressState::kSnapshot) {
        look_after(id, found->second, patience);
      } else {
        // The follower has caught up without the snapshot.
        note({.kind = NoteKind::kStopsSending, .peer = id});
        transfers_.erase(found);
      }
    }
    if (const auto found = behind_.find(id); found != behind_.end()) {
      if (progress.match > found->second.match) found->second = {progress.match, now_};
      const bool caught_up = progress.state == steady_state_ && progress.match >= wanted;
      if (caught_up || now_ - found->second.tick > patience) behind_.erase(found);
    }
  }
  if (made_ && std::exchange(made_->refused, false)) store.offer_snapshot(nullptr);
  // A removed member must neither occupy a stream nor block compaction.
  const auto is_gone = [&leader](const auto& of) {
    return raft::find_progress(leader.progress, of.first) == nullptr;
  };
  for (auto at = transfers_.begin(); at != transfers_.end();) {
    if (is_gone(*at)) note({.kind = NoteKind::kNoLongerMember, .peer = at->first});
    if (is_gone(*at) && !wrong(Mistake::kRemovalHidesTransferEnd))
      reports_.emplace_back(at->first, false);
    at = is_gone(*at) ? transfers_.erase(at) : std::next(at);
  }
  std::erase_if(behind_, is_gone);
  const auto in_use = [this](const auto& t) { return t.second.snapshot == made_->snapshot; };
  // The core fetches a snapshot at a heartbeat's reply, and heartbeats may be far apart.
  const bool outlasts = made_ && !made_->sent && !wrong(Mistake::kSnapshotExpiresEarly);
  const std::uint64_t keep = std::max(kKeepTicks, outlasts ? 2 * election_tick : 0);
  if (made_ && now_ - made_->tick > keep &&
      std::none_of(transfers_.begin(), transfers_.end(), in_use)) {
    made_.reset();
    store.offer_snapshot(nullptr);
  }
}

// Sends again what got no answer.
void SnapshotSender::look_after(raft::NodeId to, Transfer& transfer, std::uint64_t patience) {
  if (!transfer.started) return;
  // A follower is not silent while it has nothing to answer.
  if (transfer.paced && now_ > transfer.awaits_until) ++transfer.paused_ticks;
  if (now_ - transfer.heard > patience + transfer.paused_ticks)
    return finish(to, NoteKind::kNotAnswered);
  if (paces_) return;
  for (const auto& [number, sent] : transfer.out) {
    if (sent.again <= now_) send_again(transfer, number);
  }
  if (transfer.out.empty() && due_again(transfer) != 0) send_again(transfer, transfer.last->number);
}

void SnapshotSender::stop(Store& store) {
  if (idle()) return;
  maker_.reset();
  made_.reset();
  transfers_.clear();
  behind_.clear();
  chunks_.clear();
  needed_ = 0;
  store.offer_snapshot(nullptr);
}

std::optional<raft::Index> SnapshotSender::needed_from() const {
  std::optional<raft::Index> least;
  const auto bound = [&](raft::Index index) { least = least ? std::min(*least, index) : index; };
  if (maker_) bound(maker_->view->applied());
  if (made_) bound(made_->snapshot->index);
  for (const auto& [to, transfer] : transfers_) bound(transfer.snapshot->index);
  for (const auto& [to, behind] : behind_) bound(behind.match);
  return least;
}

bool SnapshotSender::serves_follower() const {
  const auto is_heard = [this](const auto& one) { return now_ - one.second.heard <= kRetryTicks; };
  return maker_ || (made_ && !made_->sent) || !behind_.empty() ||
         std::any_of(transfers_.begin(), transfers_.end(), is_heard);
}

std::vector<TransferStatus> SnapshotSender::transfers() const {
  std::vector<TransferStatus> out;
  for (const auto& [to, transfer] : transfers_) {
    TransferStatus status;
    status.to = to;
    status.index = transfer.snapshot->index;
    status.sent = transfer.next - 1;
    status.acked = transfer.through;
    status.count = transfer.info.chunks();
    status.buffered_bytes = transfer.carry.size();
    for (const auto& [number, sent] : transfer.out) {
      status.buffered_bytes += sent.chunk->data.size();
    }
    if (transfer.last && transfer.out.count(transfer.last->number) == 0) {
      status.buffered_bytes += transfer.last->data.size();
    }
    status.waiting = !transfer.started;
    status.paced = transfer.paced;
    out.push_back(status);
  }
  return out;
}

}  // namespace kv
