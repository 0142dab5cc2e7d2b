// What the leader knows about one follower's log. `Raft` uses it only while it is the leader.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/types.h"

namespace raft {

// How the leader sends to a follower, as in etcd. In kProbe it sends one append per heartbeat. In
// kReplicate it pipelines appends. In kSnapshot it waits until the snapshot has arrived.
// Dialect::kFigure2 never uses kReplicate for a follower.
enum class ProgressState : std::uint8_t { kProbe, kReplicate, kSnapshot };

// The limits Config::max_inflight_messages and max_inflight_bytes, for one follower.
struct InflightLimits {
  std::uint64_t messages = 256;
  std::uint64_t bytes = 0;  // 0: no limit
};

// The appends with entries that are in flight to one follower, oldest first.
struct Inflights {
  struct Append {
    Index last;
    std::uint64_t bytes = 0;  // the size of its commands
    bool operator==(const Append&) const = default;
  };
  // Only the elements from `freed` on are in flight. This is not a deque, because an empty deque
  // takes 0.6 KB in each copy of a core.
  std::vector<Append> appends;
  std::size_t freed = 0;
  std::uint64_t bytes = 0;  // total of the appends in flight

  std::size_t count() const { return appends.size() - freed; }
  bool full(const InflightLimits& limits) const {
    return count() >= limits.messages || (limits.bytes > 0 && bytes >= limits.bytes);
  }
  // Records an append that ends at `last`. REQUIRES: no earlier append ends after `last`.
  void add(Index last, std::uint64_t append_bytes);
  // Frees all appends that end at or before `acked`.
  void free_through(Index acked);
  void clear();
  bool operator==(const Inflights& other) const;
};

struct Progress {
  // The highest index that the follower is known to have. It falls only if its disk loses entries.
  Index match;
  // Next entry to send. Entries in (match, next) are in flight. It is above `match`, except after
  // decrement().
  Index next{1};
  ProgressState state = ProgressState::kProbe;
  Index pending_snapshot;        // the index of the snapshot in flight, or 0
  bool recently_active = false;  // heard from since the last quorum check
  // True while the leader must wait: in kProbe for a reply, in kReplicate for room in `inflights`.
  // A heartbeat's reply ends the pause, too, so a lost append cannot block the leader forever.
  bool paused = false;
  bool is_learner = false;
  // With `owed`, the next Ready sends this follower an append if there are new entries. With
  // `owed_empty`, it sends one even without entries, to probe or to pass on a new commit index.
  bool owed = false;
  bool owed_empty = false;
  bool repeats = false;  // only in figure 2: the last append with entries is still unanswered
  // The highest commit index that the leader has sent to the follower.
  Index sent_commit;
  Inflights inflights;
  // A temporary, lower limit for the appends in flight. 0: only the configured limit applies.
  std::uint64_t window = 0;

  void become_probe();
  void become_replicate();
  void become_snapshot(Index snapshot_index);

  // Records that the follower holds all entries up to `acked`. Returns false if the leader already
  // knew that.
  bool maybe_update(Index acked);
  // Records that the follower refused the append that follows entry `rejected`. `probe_at` is the
  // highest index where the logs may match. Returns false if the refusal is stale, which means
  // rejected != next - 1 in kProbe, and rejected <= match in kReplicate.
  bool maybe_decrease_to(Index rejected, Index probe_at);
  // The same as in figure 2, where `match` is no floor. So a follower that has lost its disk gets
  // its entries again.
  bool decrement(Index rejected, Index probe_at);
  // Records that the leader sent an append with `entries` entries and `bytes` bytes of commands.
  void sent_entries(std::uint64_t entries, std::uint64_t bytes, const InflightLimits& limits);
  // True if sending `commit` to the follower could raise its commit index.
  bool can_raise_commit(Index commit) const {
    return commit > sent_commit && next_index(sent_commit) < next;
  }
  bool is_paused() const { return state == ProgressState::kSnapshot || paused; }

  bool operator==(const Progress&) const = default;

 private:
  void reset_state(ProgressState new_state);
};

}  // namespace raft
