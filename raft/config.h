// The settings of one core. The defaults follow the paper and the TinyKV lab. The comment on a
// switch describes the behaviour when it is true; "Off:" describes the behaviour when it is false.
#pragma once

#include <cstdint>

#include "raft/mistakes.h"
#include "raft/rng.h"
#include "raft/types.h"

namespace raft {

inline constexpr std::uint64_t kNoLimit = UINT64_MAX;

// How a leader answers a ReadIndex request (thesis section 6.4). With kSafe it sends a heartbeat
// and waits for a majority to answer. With kLease it answers at once with its commit index. That
// needs check_quorum, and is correct only while clocks drift little.
enum class ReadMode : std::uint8_t { kSafe, kLease };

// Which Raft a cluster runs. All members must agree, for as long as their disks last.
//   kEtcd:    the Raft of etcd and TinyKV.
//   kFigure2: figures 2 and 13 of the paper, and no more. It has no changes of members, transfers,
//             pre-vote, check-quorum or read indexes (docs/raft.md).
// In the files that Step shows, a line of only one dialect is a statement that begins with
// `if (etcd()` or `if (figure_2()` and has no `else`. Step folds those of the other dialect.
enum class Dialect : std::uint8_t { kEtcd, kFigure2 };

struct Config {
  NodeId id;  // not 0
  // A follower starts an election after this many ticks without a message from the leader. Each
  // new term or role draws the actual limit uniformly from [election_tick, 2 * election_tick - 1]
  // (paper 5.2). Must be greater than heartbeat_tick.
  std::uint64_t election_tick = 10;
  std::uint64_t heartbeat_tick = 1;  // ticks between a leader's heartbeats; at least 1
  Index applied;  // the last entry that the state machine has applied when the core starts
  // Thesis 9.6: a node asks whether it could win an election before it raises its term.
  bool pre_vote = false;
  // Thesis 6.2: a leader steps down if it does not hear from a majority for an election timeout.
  bool check_quorum = false;
  // Limits the encoded bytes of the entries in one append. At least one entry always fits, so 0
  // means one entry per message.
  std::uint64_t max_size_per_message = kNoLimit;
  // Limits the encoded bytes of committed entries that the caller has received but not yet applied.
  // At least one entry always fits.
  std::uint64_t max_committed_size_per_ready = kNoLimit;
  // Limits the appends with entries that are in flight to one follower (thesis section 10.2.2). At
  // least 1.
  std::uint64_t max_inflight_messages = 256;
  // Limits the bytes of commands in flight to one follower. The append that crosses the limit is
  // still sent. 0 means no limit; other values must be at least max_size_per_message.
  std::uint64_t max_inflight_bytes = 0;
  // Limits the bytes of commands that a leader has appended and not applied yet. It drops a
  // proposal that exceeds the limit, unless no other command is waiting. 0 means no limit.
  std::uint64_t max_uncommitted_size = 0;
  // Thesis 3.5: a follower that refuses an append hints where the logs may match. The leader then
  // needs one probe per term, not one per entry.
  bool fast_backtracking = true;
  // A follower drops proposals instead of passing them on to the leader it knows.
  bool disable_proposal_forwarding = false;
  ReadMode read_mode = ReadMode::kSafe;
  // A leader uses its lease only if a majority has answered a heartbeat that it sent less than
  // election_tick ticks ago (thesis section 6.4.1). Otherwise it treats the read as kSafe. Off: a
  // leader always answers at once, as in etcd.
  bool lease_from_answers = true;
  // Thesis chapter 4: a leader appends a membership change only if no other is pending. In a joint
  // configuration the only valid change is to leave it, and at other times leaving is invalid. A
  // refused change becomes an empty entry. Off: the leader appends every change.
  bool conf_change_validation = true;
  // A leader steps down when it applies its own removal or demotion. Off: it stays leader, but does
  // not count itself in majorities (thesis 4.2.2). Only the value at that moment counts.
  bool step_down_on_removal = true;
  // Each Ready has one append per follower, with all new entries. Off: the leader sends one append
  // per proposal, as etcd does.
  bool coalesce_appends = true;
  // When a follower refuses a pipelined append, the leader lowers the in-flight limit to one
  // append. Each acknowledgement raises the limit by one. Off: the limit never changes, as in etcd.
  // If the network reorders messages, refusals and resent appends can then multiply without end.
  bool narrow_on_refusal = true;
  // The core hands out committed entries before they are durable on this node. This is safe only if
  // the caller writes each Ready before it applies it, as etcd's synchronous mode does.
  bool apply_unstable = false;
  // A candidate sends its vote requests only after its term, its vote and its log are durable.
  // Otherwise a crash could shorten the log, and a late vote could elect the node with that shorter
  // log. Off: it sends them at once, as etcd does with asynchronous storage writes.
  bool requests_after_sync = true;
  // Every message with a higher term resets the election timer, as in etcd. Off: a node resets it
  // only when it hears from the leader, grants a vote or starts an election (paper figure 2). Then
  // a candidate with an outdated log cannot delay one that could win.
  bool any_term_resets_timer = false;
  // Ready::messages_after_sync also holds the node's messages to itself: its own vote, and the
  // acknowledgement of its own entries. Once the Ready's write is durable, the caller passes them
  // to RawNode::step_own(). In this mode, persisted() reports only the one Ready that it names, and
  // the caller may reorder or skip those calls. Off: persisted() delivers the messages itself.
  bool hand_out_own_messages = false;
  MistakeSet mistakes;  // the deliberate mistakes that are switched on
  Rng rng;              // draws the election timeouts
  // Paper figure 2: reject every request of an older term, so that its sender learns the new term.
  // Off: ignore it, as etcd does.
  bool answer_old_terms = false;
  // Vote requests and their answers carry the sender's commit index, as in raft-rs. A member that
  // has missed the commit of a membership change learns of it that way. Off: only a leader passes
  // on commits, as in etcd, and a change can then leave the cluster without a leader for ever.
  bool votes_carry_commit = true;
  // A member answers a leader of an older term if its own elections cannot spread its term. Off: it
  // ignores that leader, as in etcd, and never catches up.
  bool answer_leader_when_stuck = true;
  // A core cannot see the settings of other members. If they differ, the caller says so here.
  // Set this if another member has check_quorum on. That member ignores vote requests.
  bool peer_checks_quorum = false;
  // Set this if another member has check_quorum off, or a shorter election_tick. That member does
  // not keep this member's lease, so lease reads are handled as kSafe.
  bool peer_breaks_lease = false;
  // Clear this if any member may have appended a change with conf_change_validation off. A later
  // change in the log then does not prove that an earlier one is committed.
  bool log_was_validated = true;
  // The election timeout is always election_tick. This shows why paper 5.2 draws it at random.
  bool equal_timeouts = false;
  // kFigure2 always answers old terms, and its votes carry no commit index. reconfigure() keeps it.
  Dialect dialect = Dialect::kEtcd;
};

}  // namespace raft
