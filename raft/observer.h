// The core reports each decision and its reason to an observer, right after it has changed its
// state. An observer must not call back into the core.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/message.h"
#include "raft/types.h"

namespace raft {

enum class Role : std::uint8_t { kFollower, kPreCandidate, kCandidate, kLeader };

// The comments name the fields of Event that are set, and what they mean for that kind.
enum class EventKind : std::uint8_t {
  kTermChanged,       // term: the new term
  kRoleChanged,       // role; leader: the current leader; peer: who caused the change, or 0
  kVoteGranted,       // this node voted; peer: candidate
  kVoteRefused,       // this node refused; peer: candidate
  kVoteCounted,       // a vote arrived; peer: voter; granted: its answer; votes: the count
  kAppended,          // index: first new entry, other_index: last new entry
  kAppendRefused,     // peer: leader; index, term: the append's prevLogIndex and prevLogTerm
  kTruncated,         // index: first entry removed, term: its term, other_term: the leader's
  kCommitAdvanced,    // the commit index rose from other_index to index, which `members` hold
  kCommitHeld,        // a majority holds `index`, but the leader may not commit it yet
  kDurable,           // entries up to `index` are on disk
  kProgressChanged,   // leader only; index: peer's matchIndex; other_index: peer's nextIndex
  kProgressLowered,   // leader only; peer refused `index`; other_index: its new nextIndex
  kSnapshotSent,      // leader only; peer: the receiver; index: the snapshot's last index
  kSnapshotRestored,  // index, term: those of the last entry that the snapshot covers
  kMessageIgnored,    // peer: sender
  kProposalDropped,
  kTransferStarted,  // peer: the node that is to become leader
  kTransferAborted,
  kReadConfirmed,  // index: the read may be answered once this entry is applied; on_lease; votes
  kConfigChanged,  // members: the new voters
  kHalted,         // the core has stopped, because its input is impossible
};

// The reason for an event. As in EventKind, the comments name the fields of Event that hold the
// details.
enum class Reason : std::uint8_t {
  kNone,
  kElectionTimeout,  // the election timer fired
  kAskedToCampaign,  // the `campaign` command, or MsgTimeoutNow
  kHigherTermSeen,   // peer, term
  kWonElection,      // votes
  kLostElection,
  // The node heard from the current leader, or refused a vote because it knows `leader`.
  kLeaderHeard,
  kQuorumLost,  // the leader has not heard from a majority (check-quorum)
  kRemovedFromConfig,
  kLogUpToDate,      // vote granted; the fields are as for kLogOlder
  kLogOlder,         // candidate's last entry: term, index; voter's: other_term, other_index
  kAlreadyVoted,     // vote refused: the node has voted for `voted_for`
  kTermOlder,        // term: the message's term; other_term: the node's term
  kLeaseNotExpired,  // vote refused: the leader was heard within the election timeout
  kNotPromotable,    // the node may not lead: it is no voter, or a snapshot is pending
  kPendingConfChange,
  kPreviousMissing,   // append refused: the node's log ends at other_index
  kPreviousDiffers,   // append refused: the node's entry at `index` has other_term
  kAlreadyCommitted,  // the append starts below the commit index
  kHeldByMajority,    // commit: `members` hold the entry; other_term: of the oldest that it commits
  kLeaderSaid,        // the leader, `peer`, sent the entries or the commit index
  kOldTermNotCounted,  // not committed: the entry is of an older term (paper 5.4.2, figure 8)
  kConflict,           // truncation: an entry conflicts with the leader's
  kNoLeader,
  kTransferring,
  kForwardingDisabled,
  kTooMuchUncommitted,
  kNotMember,
  kLogCompacted,  // snapshot sent: the follower needs entries that are compacted
  kDiskFull,      // the node stepped down because it cannot store entries
  kEntriesLost,   // progress lowered: the peer's disk lost acknowledged entries
  kStaleReply,
  kUnknownPeer,
  kInconsistent,  // halted: see Event::text
  kFormerLease,   // a commit or transfer is blocked, as the old leader's lease may still run
  kStillJoint,    // change refused: the joint configuration has to be left first
  kNotJoint,      // change refused: there is no joint configuration to leave
  kDiskStalled,   // stepped down: its disk finished no write for an election timeout
  // `peer` does not lead, but knows of a commit that this member has missed.
  kVoterSaid,
  kTransferTimeout,  // the target did not take over within an election timeout
};

// The votes that a candidate has counted, or the copies that a leader has counted for a commit.
struct VoteCount {
  std::uint16_t granted = 0;
  std::uint16_t refused = 0;
  // The rest is set only when a candidate wins, or a leader commits.
  std::uint16_t needed = 0;                    // the majority of `voters`
  bool joint = false;                          // it also needed a majority of the old voters
  std::uint16_t voters = 0, among_voters = 0;  // all of them, and those that it has counted
  std::uint16_t old_voters = 0, among_old_voters = 0;  // the same in a joint configuration
  bool operator==(const VoteCount&) const = default;
};

struct Event {
  EventKind kind = EventKind::kTermChanged;
  Reason reason = Reason::kNone;
  NodeId peer{};
  Role role = Role::kFollower;
  NodeId leader{};
  bool granted = false;
  bool pre_vote = false;  // vote events only
  VoteCount votes{};
  NodeId voted_for{};
  Term term{};
  Index index{};
  Term other_term{};
  Index other_index{};
  std::vector<NodeId> members{};
  const char* text = "";  // kHalted only: the reason in words
  bool request = false;   // kTermOlder: the message is a request, not a reply
  bool on_lease = false;  // kReadConfirmed: the leader has asked nobody, because its lease holds
};

// The places where etcd's core prints a log line. `raftarium interact` prints the same lines from
// these steps. The comments name the fields of Step that are set.
enum class StepKind : std::uint8_t {
  kBecameFollower,
  kBecamePreCandidate,
  kBecameCandidate,
  kBecameLeader,
  kStartsElection,
  kUnpromotable,
  kSentVoteRequest,    // message
  kReceivedVoteReply,  // message
  kCountedVotes,       // message: a reply; number: votes granted; other_number: votes refused
  kHigherTerm,         // message
  kLowerTermIgnored,   // message
  kLeaseHolds,         // message: a vote request; number: ticks left
  kCastVote,           // message; reported before the vote is recorded
  kRejectedVote,       // message
  kQuorumInactive,
  kAppendRejected,     // message: the append, at the follower
  kRejectionReceived,  // message: the answer, at the leader
  kProgressDecreased,  // peer, progress
  kSnapshotSent,       // peer, progress; number, other_number: the snapshot's index and term
  kSnapshotPauses,     // peer, progress
  kSnapshotRecovered,  // peer, progress
  kUnreachable,        // peer, progress
  kConflictFound,      // number: the index; term: its term here; other_term: on the leader
  kUnstableReplaced,   // number: the first index replaced
  kUnstableMissing,    // number: index
  kUnstableMismatch,   // number: index; term: as written to disk; other_term: as in the log
  kWriteOfOlderTerm,   // term: the term in which the write began
  kRestoreStarts,      // message: the one that carries the snapshot
  kRestored,           // message; reported once the snapshot is in the log
  kSnapshotHandled,    // message; flag: true if the snapshot was installed
  kConfigSwitched,
  kAutoLeave,
  // change; flag: true for a V1 entry; text: the reason; number: the index of the pending change;
  // other_number: the applied index.
  kConfChangeIgnored,
  kNoLeaderForProposal,
  kForgetsLeader,
  kForgetRefused,
  kTransferStarts,      // peer
  kTimeoutNowAtOnce,    // peer
  kTimeoutNowReceived,  // message
};

class Raft;
struct ConfChange;
struct Progress;

// One step with its details. The pointers are valid only during the call to the observer.
struct Step {
  StepKind kind;
  const Raft* core = nullptr;  // lets the observer read the state at this step
  const Message* message = nullptr;
  NodeId peer{};
  const Progress* progress = nullptr;
  Term term{};
  Term other_term{};
  std::uint64_t number = 0;
  std::uint64_t other_number = 0;
  const ConfChange* change = nullptr;
  bool flag = false;
  const char* text = "";
};

class Observer {
 public:
  virtual ~Observer() = default;
  virtual void observe(const Event& event) = 0;
  virtual void step(const Step& /*step*/) {}
};

}  // namespace raft
