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
// Ticks without an acknowledgement after which a chunk goes out again.
constexpr std::uint64_t kResendTicks = 5;
// A snapshot that nobody has asked for in so many ticks is dropped.
constexpr std::uint64_t kKeepTicks = 20;
constexpr std::uint64_t kRetryTicks = 10;

}  // namespace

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
  transfer.snapshot = made_->snapshot;
  transfer.said = message.context;
  transfer.info = made_->info;
  transfer.view = made_->view;
  transfer.heard = now_;
  made_->tick = now_;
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
  transfer.out[(*chunk)->number] = {*chunk, now_};
  chunks_.push_back(*std::move(chunk));
  return true;
}

void SnapshotSender::pump(const SnapshotLimits& limits) {
  std::uint64_t running = 0;
  for (const auto& [to, transfer] : transfers_) running += transfer.started ? 1 : 0;
  for (auto at = transfers_.begin(); at != transfers_.end();) {
    const raft::NodeId to = at->first;
    Transfer& transfer = (at++)->second;  // finish() may remove it
    if (!transfer.started) {
      if (limits.streams > 0 && running >= limits.streams) continue;
      ++running;
      transfer.started = true;
      transfer.heard = now_;
      begun_.push_back(to);
      note({.kind = NoteKind::kSendsSnapshot,
            .peer = to,
            .entry = transfer.snapshot->index,
            .chunks = transfer.info.chunks()});
    }
    const std::uint64_t window = std::max<std::uint64_t>(limits.window, 1);
    while (transfer.next <= transfer.info.chunks() && transfer.out.size() < window &&
           transfer.next <= transfer.through + window &&
           (limits.rate == 0 || budget_ >= std::min(limits.rate, transfer.info.chunk_bytes))) {
      if (!send_next(to, transfer)) break;
    }
  }
}

void SnapshotSender::received(const ChunkReply& reply) {
  const auto found = transfers_.find(reply.from);
  if (found == transfers_.end() || found->second.number != reply.transfer) return;
  Transfer& transfer = found->second;
  switch (reply.verdict) {
    case ChunkVerdict::kDamaged: {
      const auto sent = transfer.out.find(reply.number);
      if (sent == transfer.out.end()) return;
      sent->second.tick = now_;
      chunks_.push_back(sent->second.chunk);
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
  if (news) transfer.heard = now_;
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
  transfers_.erase(found);
  reports_.emplace_back(to, delivered);
}

void SnapshotSender::tick(Store& store, const raft::NodeStatus& leader,
                          const SnapshotLimits& limits, raft::Index wanted,
                          std::uint64_t patience) {
  ++now_;
  if (maker_) make_some(store);
  if (limits.rate > 0) {
    // Unused budget is kept only up to the size of one chunk.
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
      const bool caught_up =
          progress.state == raft::ProgressState::kReplicate && progress.match >= wanted;
      if (caught_up || now_ - found->second.tick > patience) behind_.erase(found);
    }
  }
  // A removed member must neither occupy a stream nor block compaction.
  const auto is_gone = [&leader](const auto& of) {
    return raft::find_progress(leader.progress, of.first) == nullptr;
  };
  for (auto at = transfers_.begin(); at != transfers_.end();) {
    if (is_gone(*at)) note({.kind = NoteKind::kNoLongerMember, .peer = at->first});
    at = is_gone(*at) ? transfers_.erase(at) : std::next(at);
  }
  std::erase_if(behind_, is_gone);
  const auto in_use = [this](const auto& t) { return t.second.snapshot == made_->snapshot; };
  if (made_ && now_ - made_->tick > kKeepTicks &&
      std::none_of(transfers_.begin(), transfers_.end(), in_use)) {
    made_.reset();
    store.offer_snapshot(nullptr);
  }
}

// Sends again what got no answer.
void SnapshotSender::look_after(raft::NodeId to, Transfer& transfer, std::uint64_t patience) {
  if (!transfer.started) return;
  if (now_ - transfer.heard > patience) return finish(to, NoteKind::kNotAnswered);
  for (auto& [number, sent] : transfer.out) {
    if (now_ - sent.tick < kResendTicks) continue;
    sent.tick = now_;
    chunks_.push_back(sent.chunk);
  }
  // All chunks are stored, but the install is not confirmed. That reply may be lost, so ask again.
  const bool silent = now_ - std::max(transfer.heard, transfer.asked) >= kResendTicks;
  if (transfer.out.empty() && transfer.last && silent) {
    transfer.asked = now_;
    chunks_.push_back(transfer.last);
  }
}

void SnapshotSender::stop(Store& store) {
  if (idle()) return;
  maker_.reset();
  made_.reset();
  transfers_.clear();
  behind_.clear();
  chunks_.clear();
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
    out.push_back(status);
  }
  return out;
}

}  // namespace kv
