// A read-only copy of the cluster's state for `--state`, the window, predicates and checkers. Its
// pointers lead into the cluster, and are valid only until the next event.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/chunked.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/time.h"
#include "kv/snapshot_sender.h"
#include "kv/store.h"
#include "raft/raw_node.h"

namespace kv {
struct Answer;
}

namespace sim {

// A set of nodes is a number in which bit i - 1 stands for node i.
inline constexpr std::uint16_t kAllNodes = UINT16_MAX;
constexpr std::uint16_t node_bit(NodeId node) {
  return static_cast<std::uint16_t>(1U << (node.value - 1));
}

enum class NodeState : std::uint8_t { kUp, kDown, kPaused, kHalted };
std::string_view node_state_name(NodeState state);

enum class RoleName : std::uint8_t {
  kNone,
  kFollower,
  kPreCandidate,
  kCandidate,
  kLeader,
  kLearner
};
std::string_view role_name(RoleName role);

// Gives access to a node's log, from NodeView::first to NodeView::last. An entry is null if a trace
// did not report it. For a node that is down, these are the durable entries on its disk.
class LogView {
 public:
  virtual ~LogView() = default;
  virtual raft::EntryPtr entry(raft::Index index) const = 0;  // REQUIRES: first <= index <= last
};

// The term of each entry that any node has committed so far. Nodes forget their commit index in a
// crash, but a committed entry stays committed.
class CommittedTerms {
 public:
  // Records that a node whose log begins at `first` has committed up to `commit`. After a safety
  // violation two commits can conflict; then the later one counts.
  void learn(const LogView& log, raft::Index first, raft::Index commit);
  // Returns the term of the committed entry, or 0 if none is known at this index.
  raft::Term at(raft::Index index) const;
  raft::Index last() const { return spans_.empty() ? raft::Index{} : spans_.back().last; }
  raft::Term newest() const { return at(last()); }

 private:
  struct Span {
    raft::Index last;
    raft::Term term;
  };
  void forget_after(raft::Index index);
  void extend(raft::Index last, raft::Term term);

  std::vector<Span> spans_;  // runs of entries with the same term, in the order of the log
};

inline constexpr Duration kHealthyDelay = ticks(2);

struct ProgressView {
  NodeId node;
  raft::Progress progress;
  std::optional<Instant> last_answer;  // when the leader last got a reply from this peer
  bool operator==(const ProgressView&) const = default;
};

// A flag that is true if a value must not be shown. Either a trace did not report the value, or a
// lesson hides it until the learner has answered; is_covered() is true in the second case.
class Untold {
 public:
  constexpr Untold() = default;
  constexpr Untold(bool nobody_told) : why_(nobody_told ? 1 : 0) {}  // NOLINT: meant to convert
  static constexpr Untold covered() {
    Untold out;
    out.why_ = 2;
    return out;
  }
  constexpr operator bool() const { return why_ != 0; }  // NOLINT: meant to convert
  constexpr bool is_covered() const { return why_ == 2; }
  constexpr bool operator==(const Untold&) const = default;

 private:
  std::uint8_t why_ = 0;
};

// Marks which values of a node must not be shown, because a lesson hides them or because a trace of
// another program did not report them.
struct Unknown {
  Untold term, role, vote, leader, commit, applied, durable, last, disk, store, match,
      majority;    // how many votes or copies of an entry are needed for a majority
  Untold running;  // a trace reports no crashes, and the node has fallen silent
  bool operator==(const Unknown&) const = default;
};

struct NodeView {
  RAFTARIUM_COMPILED_ONCE(NodeView);

  NodeId id;
  NodeState state = NodeState::kUp;
  // Why the node is halted, why its disk is unreadable, or what disk problem it has while it runs.
  // Empty if all is well. words::trouble() translates it.
  std::string reason;
  struct LogDamage {  // the lost entries [first, end], which a leader has to send again
    raft::Index first, end;
    std::string text;       // the disk's error message
    raft::Term end_term{};  // the term of the entry `end`
    bool operator==(const LogDamage&) const = default;
  };
  std::optional<LogDamage> damage;
  RoleName role = RoleName::kFollower;
  raft::Term term;
  NodeId vote;
  NodeId leader;
  raft::Index commit, applied, durable;
  // The range of the log. `first` is last + 1 if the log is empty or the disk is unreadable.
  raft::Index first{1};
  raft::Index last;
  raft::Index snapshot_index;
  raft::Term snapshot_term;
  std::optional<raft::Timer> timer;  // nullopt while the node is down
  raft::VoteTally votes;             // candidates only
  std::uint64_t votes_arrived = 0;   // leaders only: how many votes it has received in this term
  NodeId transferee;
  bool holds_lease = false;  // leaders only: it would answer a lease read at once
  Ratio clock{1, 1};
  const LogView* log = nullptr;
  const CommittedTerms* committed = nullptr;  // for the whole cluster; null if not tracked
  bool foretells = true;           // true: pictures mark entries that a leader will replace
  const kv::Rows* rows = nullptr;  // never null
  std::uint64_t sessions = 0;
  std::vector<ProgressView> progress;         // leaders only: one for each peer, ascending
  std::vector<kv::TransferStatus> transfers;  // outgoing snapshots, ordered by receiver
  bool making_snapshot = false;
  std::uint64_t staged_chunks = 0;  // chunks of an incoming snapshot that are on the disk
  std::uint64_t staged_of = 0;      // the number of chunks in that snapshot; 0 if there is none
  raft::ConfState config;
  Instant role_since;
  Instant next_tick{};                  // when its clock ticks next; 0 if that is not known
  std::uint64_t heartbeat_elapsed = 0;  // leaders only: ticks since the last heartbeat
  // The committed entries that wait for `apply-latency`. A paused node waits beyond these times.
  struct Applying {
    raft::Index next;  // the next batch ends with this entry
    Instant due;       // when that batch is applied
    raft::Index last;  // the last entry that waits
    Instant last_due;
    bool operator==(const Applying&) const = default;
  };
  std::optional<Applying> applying;  // nullopt if none wait
  // Disk.
  std::uint64_t disk_bytes = 0;      // the size of its files
  std::uint64_t pending_epochs = 0;  // syncs that the disk has not finished yet
  Instant disk_busy_until;           // when the last of these syncs will be finished
  bool waits_for_disk = false;       // for one of these, so the command `sync` would act
  // Counts how many 4 KiB blocks were stored, lost or torn (partly written) when the power last
  // failed during a write.
  struct Crashed {
    std::uint64_t stored = 0, lost = 0, torn = 0;
    bool operator==(const Crashed&) const = default;
  };
  Crashed crashed;
  std::uint64_t transactions = 0;        // since the node started
  std::vector<std::string> disk_faults;  // as in the commands: "full", "write-error after=2"
  DiskFaultKind disk_fault = DiskFaultKind::kOk;  // the kind of the first of these faults
  bool disk_full = false;                         // the disk has a size limit, and has reached it
  bool waits_for_room = false;                    // a write has found the disk full
  // True if `durable` is only what the disk has confirmed. After `disk ok`, that lasts until a sync
  // has stored what the disk lied about.
  bool disk_lies = false;
  // Only for the check of liveness: the set of nodes whose link to this node is not cut or held,
  // loses nothing, and has a delay of at most kHealthyDelay. Others ask analysis/reach.h.
  std::uint16_t hears = 0;
  raft::MistakeSet mistakes;  // the deliberate bugs that are switched on
  bool trap = false;          // a `crash at=…` is pending
  NodeOptions options;
  std::string printed;              // the last lines that the user's program printed
  std::uint64_t printed_event = 0;  // the event in which it printed them
  Unknown unknown;
  bool operator==(const NodeView&) const = default;  // compares `log` and `rows` by address
};

enum class Fate : std::uint8_t { kArrives, kLostOnWay };

// A message that is in flight, or that `hold` has stopped on its link.
struct MessageView {
  std::uint64_t id = 0;
  std::string_view type;  // as in scenarios: "append", "request"
  Endpoint from, to;
  raft::Term term;  // 0 for client traffic
  Instant sent;
  std::optional<Instant> due;  // nullopt while it is held or `unwritten`
  bool unwritten = false;      // not sent yet: it waits for its sender's disk
  bool duplicate = false;      // a copy that the network made
  Fate fate = Fate::kArrives;  // decided when it is sent, so that pictures can show a loss
  std::uint64_t bytes = 0;
  std::uint64_t cause = 0;                 // the id of the fact that caused it
  const raft::Message* message = nullptr;  // between nodes only
  const std::string* wire = nullptr;       // its bytes with `set wire on`, else null
  std::string text;                        // client traffic: "put x=1", "ok"
  bool refusal = false;                    // set for a reply that rejects the request
  bool answer_unknown = false;             // a trace did not report whether this reply rejects
  std::uint64_t chunk = 0;                 // the snapshot chunk that it carries or answers; 0: none
  std::uint64_t chunks = 0;                // the snapshot's number of chunks; 0 in a reply
  const raft::Snapshot* snapshot = nullptr;  // the snapshot that it carries a part of
  bool at_receiver = false;   // it has crossed its link, and waits until the receiver takes it
  std::uint64_t request = 0;  // client traffic: the id of its request
  const kv::Answer* answer = nullptr;  // what a reply tells the client
};

// A client gives up a request at this timeout.
inline constexpr std::uint64_t kMaxTimeouts = 10;

// How far a request's latest attempt has come. Of several copies, the furthest counts.
// kForgotten: the node has crashed since it arrived.
enum class Passage : std::uint8_t { kSent, kRequestLost, kArrived, kForgotten, kAnswerLost };

struct RequestView {
  std::uint64_t id = 0;
  std::uint64_t client = 0;
  Request request;
  Outcome outcome = Outcome::kPending;
  std::string reason;       // why it was refused, such as "not-leader"; may be empty
  bool has_output = false;  // if set, nullopt in `output` means that the key is absent
  std::vector<std::pair<std::string, std::string>> rows;  // the result of a scan, ordered by key
  // The value for get and append; "true" or "false" for cas and delete.
  std::optional<std::string> output;
  NodeId asked;  // the node that the client asked last; 0: none yet
  Instant called;
  std::optional<Instant> returned;
  std::uint64_t call_event = 0;
  std::uint64_t return_event = 0;
  NodeId answered;             // the node whose answer ended the request; 0: none
  kv::ErrorKind refusal{};     // what `reason` names
  std::uint64_t sequence = 0;  // the client's own number for it, which its entries carry
  std::uint64_t timeouts = 0;  // how often the client has waited in vain
  Instant timer{};             // while it is pending: when the client's timer fires
  bool backing_off = false;    // that timer is a pause after a refusal, and no timeout
  NodeId next{};               // while it is pending: whom the client asks when its timer fires
  std::uint64_t attempts = 0;  // how often the client has sent it
  Passage passage = Passage::kSent;
  kv::ErrorKind turned_away{};  // while it is backing off: why `asked` has refused
};

// All requests of a run, r1 first. Copies share memory.
using Requests = Chunked<RequestView>;

struct LinkView {
  Endpoint from, to;
  bool cut = false;
  bool held = false;
  LinkQuality quality;
};

struct ClusterView {
  RAFTARIUM_COMPILED_ONCE(ClusterView);

  Position position;
  ClusterConfig config;
  NodeOptions first_options;                   // those of n1 when the run began
  std::string network_preset;                  // empty once the user has changed a link
  std::vector<NodeView> nodes;                 // ordered by id
  std::vector<MessageView> messages;           // in flight or held, ordered by id
  std::vector<LinkView> links;                 // between nodes, both directions, by (from, to)
  std::vector<std::vector<NodeId>> partition;  // the groups of the current `partition`, if any
  struct SnapshotsBegun {
    NodeId from, to;
    std::uint64_t count = 0;
  };
  std::vector<SnapshotsBegun> snapshots;  // how many transfers each pair of nodes has begun
  Requests requests;
  std::vector<std::uint64_t> last_requests{};  // the id of each client's latest request, by client
  std::vector<std::uint64_t> open_requests;    // the ids of the pending requests, oldest first
  // A request that `node` answers as soon as it has applied this committed entry.
  struct AwaitedApply {
    std::uint64_t request = 0;
    NodeId node;
    raft::Index index;
  };
  std::vector<AwaitedApply> awaited_applies;
  NodeId leader;       // the up or paused leader with the highest term; 0: none
  raft::Term term;     // the highest term of any node
  raft::Index commit;  // the highest commit index of any node that is up
  // The nodes that the last event may have changed, not counting their pending syncs.
  std::uint16_t changed_nodes = kAllNodes;
  const NodeView* node(NodeId id) const;  // null if there is none
  // Returns the leader's term, or the highest term if there is no leader. A node that is cut off
  // may have a higher term than the leader.
  raft::Term led_term() const;
  // Returns the configuration of the leader with the highest term. Without a leader, it uses the
  // node with the highest applied index, then the lowest id. Returns null if there are no nodes.
  const raft::ConfState* members() const;
};

}  // namespace sim
