// The leader's side of snapshots. It makes a snapshot while the server keeps running, and sends it
// in chunks to the followers that the core names. Only unacknowledged chunks are in memory; the
// rest is read from a frozen view of the disk (StateView in kv/store.h).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/note.h"
#include "kv/snapshot.h"
#include "kv/store.h"
#include "raft/raw_node.h"

namespace kv {

struct SnapshotLimits {
  std::uint64_t chunk_bytes = 65536;
  std::uint64_t window = 4;   // chunks that are not acknowledged, per transfer
  std::uint64_t streams = 2;  // transfers at a time; others wait. 0: no limit
  std::uint64_t rate = 0;     // bytes a tick of all transfers together; 0: no limit
  bool operator==(const SnapshotLimits&) const = default;
};

// The state of a transfer, for display and digests.
struct TransferStatus {
  raft::NodeId to;
  raft::Index index;        // the snapshot's index
  std::uint64_t sent = 0;   // the highest chunk that was sent
  std::uint64_t acked = 0;  // chunks 1 to this one are on the receiver's disk
  std::uint64_t count = 0;
  std::uint64_t buffered_bytes = 0;  // kept in memory for it
  bool waiting = false;              // it waits until fewer transfers run
  bool paced = false;                // its next chunk waits until SnapshotLimits::rate allows it
  bool operator==(const TransferStatus&) const = default;
};

class SnapshotSender {
 public:
  void set_mistakes(const raft::MistakeSet& mistakes) { mistakes_ = mistakes; }
  // In figure 2 a follower gets no heartbeats during a transfer, and no pipelined appends after it.
  void follow_figure_2(std::uint64_t election_tick);
  // make() starts a snapshot of the view that `freeze` returns. It does nothing while one is being
  // made, or shortly after a failure.
  using Freeze = std::function<Result<std::unique_ptr<StateView>>()>;
  void make(Store& store, const SnapshotLimits& limits, const Freeze& freeze);
  // Stops offering a snapshot that lacks one of the members, since that member would reject it. The
  // core then asks for a newer one.
  void members_changed(Store& store, const raft::ConfState& members);
  // Starts the transfer for a MsgSnap of the core. REQUIRES: this sender made its snapshot.
  void begin(raft::NodeId self, const raft::Message& message);
  void received(const ChunkReply& reply);
  // Continues making the snapshot, resends unanswered chunks, and gives up on a follower that has
  // been silent for `patience` ticks. `wanted` is the index up to which the log should be
  // compacted. A snapshot that was never sent is kept for two election timeouts, at least.
  void tick(Store& store, const raft::NodeStatus& leader, const SnapshotLimits& limits,
            raft::Index wanted, std::uint64_t patience, std::uint64_t election_tick = 0);
  // Sends what windows, streams and rate allow.
  void pump(const SnapshotLimits& limits);
  // Ends everything: the node does not lead any more, or its state was replaced.
  void stop(Store& store);

  // Returns the index beyond which the log must not be compacted, if there is one. A follower needs
  // the entries after its snapshot until it has caught up.
  std::optional<raft::Index> needed_from() const;
  std::vector<TransferStatus> transfers() const;
  bool making() const { return maker_.has_value(); }
  // Like needed_from(), but true only while the snapshot is about to be sent, or a follower is
  // heard to take it or the entries after it.
  bool serves_follower() const;
  bool idle() const {
    const bool retries = now_ < next_try_ && !wrong(Mistake::kFailedSnapshotStopsClock);
    return !maker_ && !made_ && transfers_.empty() && behind_.empty() && !retries;
  }

  // Each of these returns what is new since the last call.
  std::vector<ChunkPtr> take_chunks() { return std::exchange(chunks_, {}); }
  // The finished transfers: the receiver, and whether it has the snapshot.
  std::vector<std::pair<raft::NodeId, bool>> take_reports() { return std::exchange(reports_, {}); }
  std::vector<raft::NodeId> take_begun() { return std::exchange(begun_, {}); }
  std::vector<Note> take_notes() { return std::exchange(notes_, {}); }
  bool has_news() const { return !chunks_.empty() || !begun_.empty() || !notes_.empty(); }
  // Describes the damage found while reading this node's own state. Empty if there is none.
  const std::string& damage() const { return damage_; }

 private:
  // Ticks without an acknowledgement after which a chunk goes out again.
  static constexpr std::uint64_t kResendTicks = 5;

  struct Maker {
    OwnedView view;
    StreamInfo info;
  };
  struct Made {
    OwnedView view;  // positioned at the first record
    raft::SnapshotPtr snapshot;
    StreamInfo info;
    std::uint64_t tick = 0;  // when it was ready
    bool sent = false;       // a transfer has begun with it
    bool refused = false;    // a transfer of it has failed, so the next one gets a new snapshot
  };
  struct Sent {
    ChunkPtr chunk;
    std::uint64_t again = 0;  // the tick at which it is due once more
  };
  struct Transfer {
    raft::NodeId from;
    raft::Term term;
    std::uint64_t number = 0;
    raft::SnapshotPtr snapshot;
    raft::Context said;
    StreamInfo info;
    OwnedView view;
    bool started = false;               // false: waits for a stream
    std::string carry;                  // read and not yet in a chunk
    std::uint64_t next = 1;             // chunk to read
    std::uint64_t through = 0;          // acknowledged without a gap
    std::map<std::uint64_t, Sent> out;  // not acknowledged, by number
    ChunkPtr last;                      // the last chunk, until all is installed
    std::uint64_t heard = 0;            // the tick of the last reply that showed progress
    std::uint64_t asked = 0;            // tick at which the last chunk went out again
    // With a rate, transfers take turns. This is the value of `turns_` at its last chunk.
    std::uint64_t turn = 0;
    std::uint64_t awaits_until = 0;  // until this tick, a reply to its last chunk may still come
    bool paced = false;              // see TransferStatus
    std::uint64_t paused_ticks = 0;  // the ticks since `heard` in which it only waited for budget
  };
  // A follower that has received a snapshot and still lacks later entries.
  struct Behind {
    raft::Index match;
    std::uint64_t tick = 0;  // when `match` last rose
  };

  bool wrong(Mistake mistake) const { return mistakes_.has(mistake); }
  void make_some(Store& store);
  void look_after(raft::NodeId to, Transfer& transfer, std::uint64_t patience);
  void start_next(std::uint64_t streams);
  // Returns the number of a sent chunk that is due once more, or 0.
  std::uint64_t due_again(const Transfer& transfer) const;
  void send_again(Transfer& transfer, std::uint64_t number);
  void send_paced(const SnapshotLimits& limits);
  static bool has_room(const Transfer& transfer, std::uint64_t window);
  Result<ChunkPtr> next_chunk(raft::NodeId to, Transfer& transfer);
  bool send_next(raft::NodeId to, Transfer& transfer);
  // `how` is kSnapshotArrived, or the reason for the failure.
  void finish(raft::NodeId to, NoteKind how, const std::string& why = {});
  void note(Note told) { notes_.push_back(std::move(told)); }

  std::optional<Maker> maker_;
  std::optional<Made> made_;
  std::map<raft::NodeId, Transfer> transfers_;
  std::map<raft::NodeId, Behind> behind_;
  std::uint64_t now_ = 0;       // own ticks
  std::uint64_t next_try_ = 0;  // tick before which nothing is made
  std::uint64_t next_number_ = 1;
  std::uint64_t resend_ticks_ = kResendTicks;
  raft::ProgressState steady_state_ = raft::ProgressState::kReplicate;  // of a follower
  raft::MistakeSet mistakes_;
  bool paces_ = false;        // there is a rate, so only send_paced() sends chunks
  std::uint64_t budget_ = 0;  // bytes that the rate still allows
  std::uint64_t needed_ = 0;  // the size of the chunk that waits for more budget; 0: none
  std::uint64_t turns_ = 0;
  std::vector<ChunkPtr> chunks_;
  std::vector<std::pair<raft::NodeId, bool>> reports_;
  std::vector<raft::NodeId> begun_;
  std::vector<Note> notes_;
  std::string damage_;
};

}  // namespace kv
