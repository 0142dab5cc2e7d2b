#include "kv/snapshot_receiver.h"

#include <algorithm>

#include "raft/assert.h"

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

using Node = SnapshotReceiver::Node;

bool wrong(const Node& node, Mistake mistake) { return node.core.mistakes().has(mistake); }

// Marks a rule, as Server::asks() does. Returns `answer`.
bool asks(const Node& node, Rule rule, bool answer, std::uint64_t first = 0,
          std::uint64_t second = 0) {
  if (node.watcher != nullptr) node.watcher->checked({rule, answer, first, second, node.server});
  return answer;
}

void does(const Node& node, Rule rule, std::uint64_t first, std::uint64_t second) {
  asks(node, rule, true, first, second);
}

ChunkReply reply_to(const Node& node, const SnapshotChunk& chunk, ChunkVerdict verdict) {
  return {node.core.id(), chunk.from, chunk.term, chunk.transfer, verdict, chunk.number, 0};
}

// REQUIRES: the chunk is staged.
ChunkAnswer staged_answer(const Node& node, const SnapshotChunk& chunk) {
  ChunkReply reply = reply_to(node, chunk, ChunkVerdict::kStaged);
  reply.through = through(*node.store.staged());
  return {reply, chunk.snapshot, chunk.said, chunk.count};
}

void step_snapshot(Core& core, raft::NodeId from, raft::Term term,
                   const raft::SnapshotPtr& snapshot, const raft::Context& said) {
  (void)core.step({.type = raft::MessageType::kSnapshot,
                   .to = core.id(),
                   .from = from,
                   .term = term,
                   .snapshot = snapshot,
                   .context = said});
}

// Reads the whole snapshot before the core gets it, so that a damaged one does not cause a failed
// write. The install reads it again.
Result<SnapshotWrite> verify_staged(const Store& store, const raft::Snapshot& snapshot) {
  RAFT_TRY_ASSIGN(const StreamInfo stream, decode_stream_info(snapshot.data));
  StreamReader reader([](const std::string& /*key*/, const Row& /*row*/) { return ok(); },
                      [](std::uint64_t /*client*/, const Session& /*session*/) { return ok(); });
  RAFT_TRY(store.read_staged([&](std::string_view chunk) { return reader.feed(chunk); }));
  RAFT_TRY(reader.finish(stream));
  return SnapshotWrite{snapshot.index, snapshot.term, snapshot.config, stream};
}

}  // namespace

std::optional<ChunkAnswer> SnapshotReceiver::receive(const Node& node, const SnapshotChunk& chunk) {
  Core& core = node.core;
  if (asks(node, Rule::kChunkDamaged, chunk.checksum != checksum_of(chunk))) {
    return reply_now(node, chunk, ChunkVerdict::kDamaged);
  }
  const bool stale = asks(node, Rule::kChunkStale, chunk.term < core.term(), chunk.term.value);
  if (stale || !makes_sense(chunk)) return reply_now(node, chunk, ChunkVerdict::kNotNeeded);
  // During an install, ignore chunks. The reply is sent when the install is durable.
  if (asks(node, Rule::kChunkDuringInstall, installing_ > 0 || is_deciding())) return std::nullopt;
  const raft::Index covered = chunk.snapshot->index;
  bool needless = covered <= core.held_commit();
  // Mistake: a late copy of what was installed is received once more.
  if (wrong(node, Mistake::kSnapshotReplacesLog) && covered >= node.applied) needless = false;
  if (asks(node, Rule::kSnapshotNotNeeded, needless, covered.value)) {
    // A program of the user's own answers for itself. If it takes no calls now, it will be asked
    // again.
    if (core.built_in() == nullptr && chunk.number == 1 && core.takes_calls()) {
      step_snapshot(core, chunk.from, chunk.term, chunk.snapshot, chunk.said);
    }
    return reply_now(node, chunk, ChunkVerdict::kInstalled);
  }
  const auto& staged = node.store.staged();
  // A late chunk of an older snapshot must not replace a newer one from the same leader. A leader
  // of a later term may replace any snapshot, even with an older one.
  const bool late = chunk.term < staged_term_ ||
                    (chunk.term == staged_term_ && staged && staged->id.index > covered);
  if (asks(node, Rule::kChunkOvertaken, late))
    return reply_now(node, chunk, ChunkVerdict::kNotNeeded);
  // Two leaders may cut one snapshot into equally many chunks of different sizes.
  bool other_size = staged && staged->id == id_of(chunk) && chunk.count > 1 &&
                    !staged_stream_.empty() && staged_stream_ != chunk.snapshot->data;
  if (wrong(node, Mistake::kChunkSizesMix)) other_size = false;
  if (other_size) staged_is_bad_ = true;
  if (asks(node, Rule::kChunksBeingDropped, staged_is_bad_)) return std::nullopt;
  const bool known = staged && staged->id == id_of(chunk) && has(*staged, chunk.number);
  if (asks(node, Rule::kChunkKnown, known, chunk.number)) return staged_answer(node, chunk);
  does(node, Rule::kStoresChunk, chunk.number, chunk.count);
  arrived_.push_back(std::make_shared<const SnapshotChunk>(chunk));
  return std::nullopt;
}

std::nullopt_t SnapshotReceiver::reply_now(const Node& node, const SnapshotChunk& chunk,
                                           ChunkVerdict verdict) {
  send(node, reply_to(node, chunk, verdict));
  return std::nullopt;
}

void SnapshotReceiver::send(const Node& node, ChunkReply reply) {
  reply.term = node.core.term();
  replies_.push_back(std::make_shared<const ChunkReply>(reply));
}

ChunkPtr SnapshotReceiver::take_chunk() {
  RAFT_ASSERT(has_chunk());
  ChunkPtr chunk = arrived_.front();
  arrived_.erase(arrived_.begin());
  // The install reads the staged chunks, so a chunk of another snapshot must not replace them.
  return verified_ && verified_->id() != id_of(*chunk) ? nullptr : chunk;
}

Result<ChunkAnswer> SnapshotReceiver::stage(const Node& node, const SnapshotChunk& chunk) {
  RAFT_TRY(node.store.stage_chunk(id_of(chunk), chunk.number, chunk.data));
  staged_term_ = chunk.term;
  staged_stream_ = chunk.snapshot->data;
  return staged_answer(node, chunk);
}

void SnapshotReceiver::durable(const Node& node, const ChunkAnswer& answer) {
  const ChunkReply& reply = answer.reply;
  send(node, reply);
  const auto& staged = node.store.staged();
  if (answer.snapshot == nullptr || !staged) return;
  // Meanwhile, the chunks of another snapshot or of another size may have replaced this one.
  bool same_size = staged->id.chunks == answer.chunks;
  if (wrong(node, Mistake::kChunkSizesMix)) same_size = true;
  const bool current = staged->id.index == answer.snapshot->index &&
                       staged->id.term == answer.snapshot->term && same_size;
  if (!current || is_deciding() || installing_ > 0 || reply.term < node.core.term()) return;
  const std::uint64_t chunks = staged->id.chunks;
  if (!asks(node, Rule::kSnapshotWhole, reply.through == chunks, reply.through, chunks)) return;
  if (node.core.takes_calls()) return hand_over(node, answer);
  late_snapshot_ = answer;
}

void SnapshotReceiver::hand_over_late(const Node& node) {
  if (late_snapshot_ && node.core.takes_calls()) {
    hand_over(node, *std::exchange(late_snapshot_, std::nullopt));
  }
}

void SnapshotReceiver::hand_over(const Node& node, const ChunkAnswer& answer) {
  Result<SnapshotWrite> write = verify_staged(node.store, *answer.snapshot);
  if (asks(node, Rule::kSnapshotDamaged, !write)) {
    // The state is unchanged. The server drops the chunks at its next tick, and the sender later
    // sends them again.
    staged_is_bad_ = true;
    node.notes.push_back({.kind = NoteKind::kDoesNotInstall,
                          .entry = answer.snapshot->index,
                          .why = write.error().message});
    return;
  }
  verified_ = std::make_shared<const SnapshotWrite>(*std::move(write));
  verified_by_ = answer.reply;
  step_snapshot(node.core, answer.reply.to, answer.reply.term, answer.snapshot, answer.said);
}

SnapshotReceiver::Decided SnapshotReceiver::decided(const Core& core, const raft::Ready& ready) {
  const bool installs = ready.snapshot != nullptr;
  RAFT_ASSERT(verified_by_ && (!installs || verified_->index == ready.snapshot->index));
  ChunkReply reply = *std::exchange(verified_by_, std::nullopt);
  const auto verified = std::exchange(verified_, nullptr);
  // The core has either taken the snapshot, or did not need it.
  const bool taken = installs || core.held_commit() >= verified->index;
  reply.verdict = taken ? ChunkVerdict::kInstalled : ChunkVerdict::kNotNeeded;
  if (installs) ++installing_;
  return {installs ? verified : nullptr, {{reply, nullptr}}};
}

bool SnapshotReceiver::gives_up_chunks(const Node& node, bool install_waits) {
  const bool bad = std::exchange(staged_is_bad_, false);
  const auto& staged = node.store.staged();
  if (!staged) return false;
  const bool in_use = has_chunk() || is_deciding() || install_waits;
  return bad || (!in_use && staged->id.index <= std::min(node.applied, node.core.held_commit()));
}

}  // namespace kv
