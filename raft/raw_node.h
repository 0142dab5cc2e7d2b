// The public interface of one member's core. The caller passes in ticks, messages and proposals,
// takes a Ready, does the work in it, and reports back. Raft is safe only in this order:
//
//   1. Write ready.snapshot, ready.entries and ready.hard_state in one transaction.
//   2. Send ready.messages at any time. Send ready.messages_after_sync only when this write and all
//      earlier ones are durable, since a reply may confirm entries of an earlier write.
//   3. Then call persisted(ready.id).
//   4. Apply ready.committed_entries, then call applied() with the last index.
//
// Step 4 need not wait until the write is durable, because those entries are durable already. But
// the applied state must never reach the disk before the term and the snapshot of that write do.
// Once a Ready has a snapshot, skip the entries that it covers, and their changes of members.
//
// A hard state that changes only the commit index (must_sync is false) may be delayed, but never
// dropped: the next write must store it. Otherwise a restarted member could campaign with outdated
// members (docs/raft.md). hard_state_writer.h has this rule.
//
// driver.h has this loop. Several Readies may be outstanding at once. A leader counts its own
// entry, and a candidate its own vote, only in persisted().
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/conf_change.h"
#include "raft/config.h"
#include "raft/message.h"
#include "raft/observer.h"
#include "raft/progress.h"
#include "raft/result.h"
#include "raft/storage.h"

namespace raft {

class Raft;
class RuleWatcher;

struct SoftState {
  NodeId leader;
  Role role = Role::kFollower;
  bool operator==(const SoftState&) const = default;
};

// Identifies one write. A later leader may replace the entries while they are being written; these
// fields let the core notice that.
struct ReadyId {
  std::uint64_t number = 0;  // counts the Readies, from 1
  Term term;                 // the node's term when the Ready was taken
  // The last entry of the log, or 0 if the whole log was durable. It is set even if this Ready has
  // no entries, and then refers to an entry of an earlier write.
  Index last_index;
  Term last_term;
  Index snapshot_index;  // 0: none
  bool operator==(const ReadyId&) const = default;
};

struct ReadState {
  Index index;  // answer the read once this entry is applied
  std::string context;
  bool operator==(const ReadState&) const = default;
};

struct Ready {
  ReadyId id;
  std::optional<SoftState> soft_state;  // only if changed
  std::optional<HardState> hard_state;  // only if changed
  std::vector<ReadState> read_states;
  std::vector<EntryPtr> entries;  // to store; they overwrite the log from the first one's index on
  SnapshotPtr snapshot;           // to install before the entries; null: none
  std::vector<EntryPtr> committed_entries;   // to apply; already durable on this node
  std::vector<Message> messages;             // may be sent at once
  std::vector<Message> messages_after_sync;  // must wait for the write of this Ready
  bool must_sync = false;  // entries, term or vote changed; a snapshot alone does not set it
};

struct Timer {
  std::uint64_t elapsed = 0;  // ticks since the last reset
  std::uint64_t limit = 0;    // a follower or candidate campaigns when `elapsed` reaches this
  bool operator==(const Timer&) const = default;
};

struct VoteTally {
  std::vector<NodeId> granted;
  std::vector<NodeId> rejected;
  bool operator==(const VoteTally&) const = default;
};

// A copy of the core's state, for display and checks. Only a leader has `progress` and
// `transferee`.
struct NodeStatus {
  NodeId id;
  HardState hard_state;
  SoftState soft_state;
  Index applied;
  Index durable;  // last entry known to be on this node's disk
  Timer timer;
  VoteTally votes;
  NodeId transferee;
  ConfState config;
  std::vector<std::pair<NodeId, Progress>> progress;  // ascending by node, the leader included
  bool is_learner = false;
  // Its timer starts no election, because it knows of a committed entry that its log lacks.
  bool lacks_committed = false;
  const char* halted = nullptr;         // why the core has halted; null if it runs
  std::uint64_t heartbeat_elapsed = 0;  // leaders only: ticks since the last heartbeat
};

class RawNode {
 public:
  // `storage` must outlive the node; `observer` may be null. Errors: kInvalidArgument for an
  // invalid config, kCorruption if the stored state contradicts itself.
  static Result<RawNode> create(Config config, const Storage& storage, Observer* observer);
  RawNode(RawNode&&) noexcept;
  RawNode& operator=(RawNode&&) noexcept;
  RawNode(const RawNode&) = delete;
  RawNode& operator=(const RawNode&) = delete;
  ~RawNode();
  // Copies the core. The copy needs a storage of its own, with the same content.
  RawNode clone(const Storage& storage, Observer* observer) const;

  void tick();
  // Starts an election now (MsgHup), whatever the timer says.
  Status campaign();
  // Errors: kUnavailable if the proposal is dropped, for example without a leader or during a
  // transfer.
  Status propose(std::string data);
  // Proposes a membership change (thesis chapter 4). `first_version` selects the V1 entry, which
  // holds a single change and no transition. If the change is not allowed now, the leader appends
  // an empty entry instead (Config::conf_change_validation). Errors: those of propose(), and
  // kInvalidArgument if the change does not fit a V1 entry.
  Status propose_conf_change(const ConfChange& change, bool first_version = false);
  // Puts a committed membership change into effect. Call it before applied() for its entry. Returns
  // the new configuration; store it with the applied index. Errors: kInvalidArgument if the change
  // is impossible. Every member then gets the same error and keeps its configuration.
  Result<ConfState> apply_conf_change(const ConfChange& change);
  // Asks for an index at which a read is safe. A later Ready of this node brings it as a ReadState
  // with this context. Without a leader, or if the leader changes, no answer may come, so the
  // caller needs a timeout. If this node is the leader, `mode` overrides Config::read_mode.
  Status read_index(std::string context, std::optional<ReadMode> mode = std::nullopt);
  // Asks the leader, which may be another node, to hand leadership to `to`. The request may fail
  // silently.
  Status transfer_leader(NodeId to);
  // Makes a follower forget its leader until it hears from it again. The term does not change.
  Status forget_leader();
  // Handles a message from this node to itself (Config::hand_out_own_messages). Call it once the
  // write of the message's Ready is durable.
  void step_own(const Message& message);
  // Handles a message from another member. Errors: kInvalidArgument for a local or unknown type or
  // for contradictory numbers, kNotFound for a reply from a non-member, kUnavailable for a dropped
  // proposal. If the message contradicts the stored log, the node halts (see halted()).
  Status step(const Message& message);

  // Reports that a message to the peer was lost. The leader stops pipelining appends to it.
  void report_unreachable(NodeId peer);
  // Reports whether the snapshot reached the peer. The leader sends it no appends while it waits.
  void report_snapshot(NodeId peer, bool delivered);

  bool has_ready() const;
  // Returns the work that is due. No work is handed out twice.
  Ready ready();
  // The same, but reuses a finished Ready, so that its vectors keep their capacity.
  void ready(Ready& out);
  // Reports that the write of this Ready and all earlier writes are durable. Call it for every
  // Ready, in order. A Ready with nothing to write is durable as soon as all earlier ones are.
  void persisted(const ReadyId& id);
  // Reports that the state machine has applied all entries up to `index`.
  void applied(Index index);

  // Makes the election timer fire `ticks` ticks from now, unless it is reset first. A
  // heartbeat keeps that limit; a new term or role draws a new one.
  void set_timer(std::uint64_t ticks);
  // Makes the election timer fire `ticks` ticks after its last reset, unless it is reset again.
  void set_timer_limit(std::uint64_t ticks);
  // While `may_lead` is false, this member stays a follower and starts no election. Use it while
  // the caller cannot store entries. Observers see `reason`.
  void set_may_lead(bool may_lead, Reason reason);
  // Changes the settings of a running core. A new election_tick applies from the next timer reset.
  // A leader gives up its lease if a setting changes on which the lease rests. The fields id,
  // applied and rng are ignored.
  void reconfigure(const Config& config);
  // Reports each rule that the core checks from now on (rule_check.h). Null ends that. A copy of
  // the core has no watcher.
  void watch(RuleWatcher* watcher);

  NodeId id() const;
  Role role() const;
  Term term() const;
  NodeId vote() const;
  NodeId leader() const;
  Index commit() const;
  Index last_index() const;  // includes entries that are not stored yet
  Index first_index() const;
  // Returns an entry, even if it is not stored yet. REQUIRES: first_index() <= index <=
  // last_index().
  EntryPtr entry(Index index) const;
  Result<Term> term_at(Index index) const;
  bool holds_lease() const;  // true if this node leads, and a lease read needs no heartbeat
  NodeStatus status() const;
  // The same, but reuses the memory of the lists in `out`.
  void status(NodeStatus& out) const;
  const char* halted() const;          // why the core has halted; null if it runs
  const MistakeSet& mistakes() const;  // the deliberate mistakes that are switched on
  std::uint64_t rng_state() const;     // for digests
  void append_conduct(const NodeNames& names, std::string& out) const;  // conduct.h

 private:
  explicit RawNode(std::unique_ptr<Raft> raft);
  std::unique_ptr<Raft> raft_;
};

}  // namespace raft
