// The follower's side of snapshots. It stores ("stages") each chunk on the disk, checks the whole
// snapshot, and only then passes it to the core. The core decides whether to install it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "kv/core.h"
#include "kv/note.h"
#include "kv/snapshot.h"
#include "kv/store.h"
#include "kv/watcher.h"

namespace kv {

// A reply to a chunk that waits for the disk. Until it is sent, `reply.term` is the chunk's term.
struct ChunkAnswer {
  ChunkReply reply;
  raft::SnapshotPtr snapshot;  // null in the reply that says what the core has decided
  raft::Context said{};        // SnapshotChunk::said
  std::uint64_t chunks = 0;    // the number of chunks in the snapshot
};

class SnapshotReceiver {
 public:
  // The parts of the server that the receiver works on. A receiver is copied with its server, so it
  // gets them with each call.
  struct Node {
    Core& core;
    Store& store;
    raft::Index applied;
    const Server& server;
    Watcher* watcher = nullptr;  // may be null
    std::vector<Note>& notes;
  };

  // Queues, answers or ignores the chunk. Returns an answer that must wait for all earlier writes.
  std::optional<ChunkAnswer> receive(const Node& node, const SnapshotChunk& chunk);
  bool has_chunk() const { return !arrived_.empty(); }
  // Returns the oldest queued chunk, or null if it may not be stored now. REQUIRES: has_chunk().
  ChunkPtr take_chunk();
  // Writes the chunk. The answer must wait until that write is durable. Errors: those of Store.
  Result<ChunkAnswer> stage(const Node& node, const SnapshotChunk& chunk);
  // Sends an answer that has waited. After the last chunk, the core gets the snapshot.
  void durable(const Node& node, const ChunkAnswer& answer);

  // True if the core has got a snapshot, and its next Ready says whether it installs it.
  bool is_deciding() const { return verified_by_.has_value(); }
  // True if the server must take a Ready, even if the core has none.
  bool needs_round(const Core& core) const {
    return is_deciding() || (late_snapshot_ && core.takes_calls());
  }
  // Passes on a snapshot that became complete while the core took no calls.
  void hand_over_late(const Node& node);
  struct Decided {
    std::shared_ptr<const SnapshotWrite> install;  // null unless the Ready has a snapshot
    std::vector<ChunkAnswer> answers;              // they wait for the Ready's write
  };
  // Reads the core's decision from its Ready. It asserts is_deciding().
  Decided decided(const Core& core, const raft::Ready& ready);
  // Reports that the write of an install is durable.
  void installed() { --installing_; }

  // True if the staged chunks are damaged, and wait to be dropped.
  bool has_bad_chunks() const { return staged_is_bad_; }
  // Returns true if the caller must drop the staged chunks, since they are damaged or not needed.
  bool gives_up_chunks(const Node& node, bool install_waits);

  bool has_replies() const { return !replies_.empty(); }
  std::vector<ReplyPtr> take_replies() { return std::exchange(replies_, {}); }

 private:
  // Sends a reply that need not wait for the disk. The result is for receive().
  std::nullopt_t reply_now(const Node& node, const SnapshotChunk& chunk, ChunkVerdict verdict);
  void send(const Node& node, ChunkReply reply);
  void hand_over(const Node& node, const ChunkAnswer& answer);

  std::vector<ChunkPtr> arrived_;  // chunks that are not on the disk yet
  std::vector<ReplyPtr> replies_;
  // A complete and checked snapshot that was passed to the core.
  std::shared_ptr<const SnapshotWrite> verified_;
  std::optional<ChunkReply> verified_by_;     // the reply to send once the core has decided
  std::optional<ChunkAnswer> late_snapshot_;  // complete, but the core takes no calls yet
  raft::Term staged_term_;                    // the term of the last chunk staged since the start
  std::string staged_stream_;                 // and its encoded StreamInfo
  bool staged_is_bad_ = false;
  std::uint64_t installing_ = 0;  // installs that are not durable
};

}  // namespace kv
