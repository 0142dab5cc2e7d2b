// The private state of a Cluster. Its functions are split by topic: cluster_nodes.cc,
// cluster_disks.cc, cluster_network.cc, cluster_clients.cc, cluster_commands.cc and
// cluster_view.cc.
#pragma once

#include <array>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/chunked.h"
#include "app/simulation/cluster/cluster.h"
#include "app/simulation/cluster/event_queue.h"
#include "app/simulation/cluster/quick_map.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/own_core/program.h"
#include "kv/server.h"
#include "raft/rng.h"
#include "storage/folder_lock.h"
#include "storage/node_store.h"
#include "storage/sim_disk.h"

namespace sim {

// Returns the error's name in scenarios, such as "not-leader". Empty for kNone.
std::string_view error_name(kv::ErrorKind kind);

// Each part of the simulation has its own random generator, so that drawing an extra number in one
// part does not affect the others.
enum class Stream : std::uint64_t { kNetwork = 1, kCore, kTickPhase, kCrash, kWorkload };

// A client's request, or a server's reply.
struct ClientTraffic {
  std::uint64_t request = 0;
  std::uint64_t attempt = 0;
  // Only in requests.
  std::optional<kv::Command> command;
  kv::ReadWay way = kv::ReadWay::kUsual;
  kv::Header header;
  NodeId silent;  // the node that did not answer the previous attempt in time; 0: none
  // Only in replies.
  kv::Answer answer;
};

struct InFlight {
  std::uint64_t id = 0;
  std::string_view type;
  Endpoint from, to;
  std::shared_ptr<const raft::Message> message;  // between nodes
  // With `set wire on`, the bytes that travel; otherwise null. The receiver decodes them itself,
  // and `message` holds a decoded copy for observers.
  std::shared_ptr<const std::string> wire;
  // For a refusal from a user's program: the copy that views show. Its `index` is that of the
  // refused append, as in the built-in core, or 0 if the refusal is about no entry.
  std::shared_ptr<const raft::Message> shown;
  std::shared_ptr<const ClientTraffic> traffic;  // between a client and a node
  kv::ChunkPtr chunk;                            // a chunk of a snapshot
  kv::ReplyPtr chunk_reply;                      // the reply to a chunk
  Instant sent;
  Instant due;         // unused while the message is held
  Duration remaining;  // the remaining delay of a held message
  bool held = false;
  bool waiting = false;  // it has arrived, but the node is paused or its core is not ready
  bool arrived = false;  // it has arrived, and the network can no longer lose it
  // If this vote request waits for its sender's disk, the Ready round of that write; otherwise 0.
  std::uint64_t unwritten_round = 0;
  bool duplicate = false;
  Fate fate = Fate::kArrives;
  std::uint64_t bytes = 0;
  std::uint64_t cause = 0;
};

struct Link {
  LinkQuality quality;
  bool cut = false;
  bool held = false;
};

// Gives the links of up to eight nodes and eight clients different numbers.
struct ByEnds {
  static std::uint64_t number(Endpoint end) {
    return end.client == 0 ? end.node.value % 8 : 8 + end.client % 8;
  }
  std::uint64_t operator()(const std::pair<Endpoint, Endpoint>& ends) const {
    return 16 * number(ends.first) + number(ends.second);
  }
};

// Turns the events of one core into facts.
class NodeObserver : public raft::Observer {
 public:
  NodeObserver(Cluster::State& state, NodeId node) : state_(&state), node_(node) {}
  void observe(const raft::Event& event) override;

 private:
  Cluster::State* state_;
  NodeId node_;
};

// A sync that the disk has not finished yet. The writes before one sync are called an epoch.
struct PendingSync {
  std::uint64_t round = 0;  // the Ready round whose write this sync completes; 0: none
  raft::Index first;        // the first entry that the write replaced; 0: none
  raft::Index last;
  std::uint64_t cause = 0;
  // The Ready round that started this write. `cause` is the fact that led to that round. Later
  // rounds may share the write.
  std::uint64_t caused_round = 0;
  std::vector<raft::EntryPtr> entries;  // the entries from `first` to `last`
  raft::HardState hard_state;           // the state on the disk after this write
  raft::Index applied;                  // the applied index after this write
  raft::SnapshotPtr installed;          // the snapshot that replaced log and state, or null
  std::uint64_t chunk = 0;              // the snapshot chunk that the write stored; 0: none
  std::uint64_t chunks = 0;             // the number of chunks in that snapshot
};

// The committed entries of one Ready, while they wait for `apply-latency`.
struct WaitingBatch {
  raft::Index last;
  Instant since;
  std::uint64_t cause = 0;
};

// A message or a finished write that a paused node handles when it resumes.
struct Waiting {
  std::uint64_t message = 0;  // the message's id; 0 if this item is `write`
  PendingSync write;
};

// The disk of a node that is down, as recovery would read it.
struct DiskContent {
  raft::HardState hard_state;
  raft::Index applied;
  raft::EntryList log;
  raft::Term truncated_term;  // the term of the entry just before the log
  kv::Rows rows;
  std::uint64_t sessions = 0;
  raft::ConfState config;
  std::string problem;  // why the disk cannot be read; empty if it can
};

// Sums the digests of a log's entries. It caches partial sums, so the cost depends only on the
// entries that changed since the last call.
class LogDigest {
 public:
  // Forgets the entries from `first` on, because they were replaced.
  void truncate_from(raft::Index first);
  void clear();
  // Returns the sum of the entries [first, last].
  Digest sum(const LogView& log, raft::Index first, raft::Index last);

 private:
  raft::Index base_;           // the index of the first cached entry
  Chunked<Digest> sums_;       // sums_[i] covers the entries base_ to base_ + i
  raft::EntryPtr last_known_;  // the last cached entry, kept to detect a replaced log
};

// The part of a node that can be copied member by member.
struct NodeData {
  NodeId id;
  storage::SimDisk disk;               // survives crashes of the node
  std::string file;                    // the path of a real database file; if set, `disk` is unused
  std::optional<DiskContent> content;  // set while the node is down
  bool paused = false;
  std::string halted;       // why the node is halted; empty if it is not
  std::uint64_t boots = 0;  // how often the node has started
  std::uint64_t crashes = 0;
  // The injected faults that can explain a halt. They are not part of the digest.
  std::vector<DiskFault> disk_faults_since_start;
  Detail damage;           // the last DiskFault or DiskLost that may have destroyed stored data
  Detail lasting_damage;   // the same without rot, which ends when its row is rewritten
  Detail damage_at_start;  // `damage` as it was when the node last started
  Ratio clock{1, 1};
  // The node ticks at tick_base + k / clock, for whole numbers k.
  Instant tick_base;
  std::uint64_t tick_count = 0;
  std::uint64_t tick_stamp = 0;
  std::uint64_t sync_stamp = 0;
  std::list<PendingSync> syncs;  // oldest first
  std::uint64_t syncs_done = 0;
  // Each pair has the number of a pending sync and the last log index that its write keeps. The
  // indexes ascend, so the first pair has the minimum over all pending writes.
  std::deque<std::pair<std::uint64_t, raft::Index>> kept_by_syncs;
  Instant last_sync_due;
  std::list<WaitingBatch> batches;  // oldest first; only the first one is in the queue
  Instant apply_due;
  std::uint64_t apply_stamp = 0;
  raft::Index durable;           // entries up to here are on the disk
  std::vector<Waiting> waiting;  // what arrived during a pause, in order
  struct ReplyTo {
    Endpoint client;
    std::uint64_t request = 0;
    std::uint64_t attempt = 0;
  };
  std::map<kv::Ticket, ReplyTo> tickets;
  // The (request, attempt) pairs in `tickets`.
  std::set<std::pair<std::uint64_t, std::uint64_t>> open_tries;
  kv::Ticket next_ticket = 1;
  // The (request, attempt) pairs that this node refused, or that were open when it stopped. They
  // model closed connections. A connection stays closed, so the set survives a crash.
  std::set<std::pair<std::uint64_t, std::uint64_t>> over;
  // By client, the last (request, attempt) that this node has answered with a result. That
  // connection is closed, too. A client ignores replies to its earlier attempts' copies.
  std::map<std::uint64_t, std::pair<std::uint64_t, std::uint64_t>> done;
  Instant role_since;
  raft::Role last_role = raft::Role::kFollower;
  struct Votes {
    raft::Term term;
    std::uint16_t voters = 0;  // bit i - 1 stands for node i
  };
  Votes votes_arrived;  // the votes that other nodes sent in this node's latest election
  // When the leader last got a reply from each peer, by the peer's id.
  std::array<std::optional<Instant>, kMaxNodes + 1> last_answers;
  // The last message that the user's program got, unless it has answered that append.
  std::shared_ptr<const raft::Message> unanswered;
  std::uint64_t last_fact = 0;  // the core's newest fact in this event
  kv::Core::Votes told_votes;   // the votes that the user's program sent before it last stopped
  // kv::Server::past() as it was at the last stop, after the earlier ones that the disk may have.
  std::vector<std::shared_ptr<const kv::PastState>> pasts;
  std::string printed;  // see NodeView::printed
  std::uint64_t printed_event = 0;
  // A note that the user's program deviated from Raft during boot. It is reported later, because
  // there is no fact sink during boot.
  std::optional<kv::Note> difference_at_boot;
  // For each Ready round whose messages wait for the disk, the fact that caused the round.
  std::map<std::uint64_t, std::uint64_t> round_causes;
  std::uint64_t last_asks_round = 0;  // no later round has had unsent vote requests
  std::optional<ArmedTrap> trap;
  raft::MistakeSet mistakes;
  std::uint16_t hears = 0;  // see NodeView::hears
  mutable LogDigest log_digest;
};

struct NodeSlot : NodeData, LogView {
  std::optional<kv::Server> server;  // set while the node is up or paused; uses `disk`
  std::unique_ptr<NodeObserver> observer;
  // The events that the user's program reported while it started. They become facts once the node
  // has a server, because each fact carries the node's state.
  std::vector<raft::Event> events_of_start;
  mutable raft::NodeStatus viewed;  // kept between views only for the memory of its lists

  raft::EntryPtr entry(raft::Index index) const override;
};

// Returns the index up to which the log in the node's memory is on its disk. After a failed write
// that is below NodeSlot::durable, because the disk still has the entries that were to be replaced.
raft::Index stored_through(const NodeSlot& slot);
// The user's program is not started on a damaged log, so its node has no state in memory. Returns
// the store of such a node, and null for any other.
const storage::NodeStore* store_of_unstarted(const NodeSlot& slot);

// Returns the disk's active faults, including data that `disk rot` has corrupted.
std::vector<DiskFault> disk_faults(const storage::SimDisk& disk);
// Prints a fault as the `disk` command does: "full-at 4096", "write-error after=2".
std::string fault_text(const DiskFault& fault);

struct OpenRequest {
  std::uint64_t request = 0;
  std::uint64_t sequence = 0;
  std::uint64_t attempt = 0;
  std::uint64_t timeouts = 0;
  raft::Index since;  // see kv::Header
  NodeId target;
  bool backing_off = false;  // true if the timer is a one-tick pause before a retry
};

struct Client {
  std::uint64_t id = 0;
  std::uint64_t last_sequence = 0;
  std::uint64_t last_request = 0;
  NodeId turn{1};
  NodeId known_leader;
  // The node at which an attempt timed out. The client avoids this node, even if a reply names it
  // as leader. It does so only until `silent_until`, because the node may really become the leader.
  NodeId silent;
  Instant silent_until;
  std::optional<OpenRequest> open;
  std::uint64_t timer_stamp = 0;
  // Only workload clients use the remaining fields.
  std::optional<raft::Rng> rng;  // set while the client is part of the workload
  std::uint64_t shifts = 0;      // how often it has joined the workload
  std::uint64_t values = 0;      // counts the values written, to make each one unique
  std::map<std::string, std::optional<std::string>> seen;  // last known values, for cas
};

// The part of a cluster that can be copied member by member.
struct ClusterData {
  ClusterConfig config;
  NodeOptions first_options;  // see ClusterView
  Instant now;
  std::uint64_t events = 0;
  std::uint64_t next_order = 1;
  EventQueue queue;
  QuickMap<std::pair<Endpoint, Endpoint>, Link, ByEnds, 256> links;
  LinkQuality base_quality;  // the default for links that no command has changed
  std::string preset = "lan";
  std::vector<std::vector<NodeId>> partition;
  QuickMap<std::uint64_t, InFlight, std::identity, 128> messages;
  std::uint64_t sent_messages = 0;
  raft::Rng network_rng;
  std::map<std::pair<NodeId, NodeId>, std::uint64_t> snapshots_begun;  // counts by (from, to)
  std::map<std::uint64_t, Client> clients;
  std::uint64_t free_client = 1;  // all clients with a lower id have an open request
  // Each client's highest sequence number in the databases at boot. A new client with the same id
  // continues from that number. Otherwise servers would treat its requests as duplicates.
  std::map<std::uint64_t, std::uint64_t> stored_sequences;
  WorkloadOptions workload;
  raft::MistakeSet mistakes;  // for nodes that are created later
  CommittedTerms committed;
  Requests requests;
  Digest finished;  // the sum of the digests of the requests that have an outcome
  // Nodes without a database start with these members, if other nodes had one (first_members.h).
  std::optional<raft::ConfState> stored_members;
  bool owes_apply_remark = false;  // the first tick says that an own core ignores apply-latency
  // What held before the last `set`, at any node and at any time.
  bool was_unvalidated = false;
  std::uint64_t least_earlier_session_limit = raft::kNoLimit;
  bool said_reads_safely = false;  // since the last `set`, a node has said that it uses no lease
  std::uint64_t next_fact = 1;
  std::uint64_t cause = 0;  // the fact that caused the current work
};

struct Cluster::State : ClusterData {
  // Locks the folder of real database files. Copies of the cluster have no lock. The lock is
  // declared before `nodes`, so that their databases are closed before the lock is released.
  std::optional<storage::FolderLock> folder;
  std::vector<std::unique_ptr<NodeSlot>> nodes;  // ordered by id; the ids may have gaps
  FactSink* sink = nullptr;                      // not owned
  Watchers* watchers = nullptr;                  // not owned
  // The cache of nodes_view(). The non-const node() sets the node's bit in `touched`, and
  // `outdated` marks the nodes whose view needs an update.
  std::uint16_t touched = 0;  // the nodes that the current event may have changed
  mutable std::uint16_t outdated = kAllNodes;
  std::uint16_t changed_nodes = kAllNodes;  // see ClusterView
  mutable std::uint16_t synced = 0;  // the nodes at which only the number of pending syncs fell
  mutable ClusterView nodes_view;
  mutable Moment moment_asked;  // null until moment() is called after an event
  // Most facts are about messages. They all use this one, because a new Fact takes long to clear.
  Fact message_fact;

  static State& of(Cluster& cluster) { return *cluster.state_; }
  std::unique_ptr<State> clone() const;

  // Called before and after each event.
  void begin_event();
  void end_event();

  // --- Queue
  void push(Instant at, Phase phase, std::uint64_t subject, std::uint64_t stamp);
  bool is_void(const QueueItem& item) const;
  void drop_void_items();
  void handle(const QueueItem& item);

  // --- Facts
  // Gives the fact an id, passes it to the sink if there is one, and returns the id.
  std::uint64_t tell(Fact& fact);
  // Reports a fact about the node, and makes it the cause of what follows.
  void tell_node(FactKind kind, const NodeSlot& node, std::string text = {}, Detail detail = {});
  void tell_note(const NodeSlot& node, kv::Note note, std::uint64_t caused_by);
  // Returns the cause of the node's next action. That is its core's newest fact in this event, or
  // `cause` if there is no such fact.
  std::uint64_t cause_at(const NodeSlot& node) const {
    return node.last_fact != 0 ? node.last_fact : cause;
  }
  std::uint64_t tell_message(FactKind kind, const InFlight& message, Detail detail = {});
  // Returns entries of the node's log, or nothing if there is no sink.
  std::vector<raft::EntryPtr> entries_of(const NodeSlot& node, raft::Index first,
                                         raft::Index last) const;
  void tell_core(NodeId node, const raft::Event& event);

  // --- Nodes
  // REQUIRES: has_node(id).
  NodeSlot& node(NodeId id) {
    touched |= node_bit(id);
    return *nodes[place(id)];
  }
  const NodeSlot& node(NodeId id) const { return *nodes[place(id)]; }
  bool has_node(NodeId id) const {
    const std::size_t at = place(id);
    return at < nodes.size() && nodes[at]->id == id;
  }
  std::size_t place(NodeId id) const;
  const NodeOptions& options_of(NodeId id) const { return config.options[id.value - 1]; }
  // Returns a random generator for a node or client. Each `round` gives a different sequence.
  raft::Rng rng_of(Stream stream, std::uint64_t owner, std::uint64_t round) const {
    return raft::Rng(config.seed, static_cast<std::uint64_t>(stream) << 32 | owner, round);
  }
  // Inserts a new node with an empty disk. REQUIRES: !has_node(id).
  NodeSlot& add_node(NodeId id);
  // Gives the node's empty disk the state of its `boot` line.
  Status write_drawn_database(NodeSlot& slot) const;
  // Starts the node for the first time. Its initial writes are durable without any delay.
  Status boot(NodeSlot& node);
  Status boot_all();
  raft::ConfState boot_configuration() const;
  std::uint64_t least_session_limit() const;  // of all nodes, now and earlier
  // Returns the first node that would not keep a lease of `leader`, or 0 if all would.
  NodeId lease_breaker(NodeId leader) const;
  raft::Config core_config(const NodeSlot& node) const;
  kv::Server::Options server_options(const NodeSlot& node) const;
  Status start(NodeSlot& node, bool fresh);
  void remember_commit(const NodeSlot& node);
  // Checks that all members in the configuration of a newly booted node exist.
  Status check_members(const NodeSlot& node) const;
  Result<std::unique_ptr<storage::NodeStore>> open_store(NodeSlot& node);
  void learn_sequences(const kv::Server& server);
  static Error on_plain_file(const NodeSlot& node);
  void start_ticking(NodeSlot& node);
  void schedule_tick(NodeSlot& node);
  void tick(NodeSlot& node);
  void drain(NodeSlot& node);
  void maintain(NodeSlot& node);
  // Writes a received snapshot chunk to the disk. Returns false if the node has stopped.
  bool stage_chunk(NodeSlot& node);
  void work_off(NodeSlot& node);
  void flush(NodeSlot& node);
  void schedule_syncs(NodeSlot& node, std::uint64_t epochs_before, PendingSync write);
  void sync_done(NodeSlot& node);
  // Makes the oldest pending write durable now. Returns false if there is none.
  bool end_oldest_write(NodeSlot& node);
  // `later` is what else a resumed node has yet to handle.
  void log_durable(NodeSlot& node, const PendingSync& write, std::span<const Waiting> later = {});
  void halt(NodeSlot& node, const std::string& reason, bool by_core = false);
  void stop(NodeSlot& node);
  void crash(NodeSlot& node, Lose lose);
  // Restarts the user's program from the content of the disk.
  void begin_again(NodeSlot& node, std::string why);
  void look_at_disk(NodeSlot& node);
  Status arm_trap(NodeSlot& node, const Crash& command);
  // Crashes the node if a `crash at=…` waits for this point. Returns true if the node crashed.
  bool spring(NodeSlot& node, CrashPoint moment);
  // Returns the injected fault that can explain why the node halts now, if there is one.
  Detail fault_behind_halt(const NodeSlot& node, bool by_core) const;
  // Handles a failed disk call: the node crashes if the power went off, and halts otherwise.
  void disk_failed(NodeSlot& node, const std::string& reason);
  Status set_disk_fault(NodeSlot& node, const DiskFault& command);
  bool runs(const NodeSlot& node) const {
    return node.server && node.halted.empty() && !node.paused;
  }

  // --- Applying (cluster_applying.cc)
  Duration apply_latency_of(NodeId id) const;
  // Adds the batch that the round has deferred, and drops those that its snapshot covers.
  void track_batches(NodeSlot& node, const kv::Round& round);
  // Cancels the node's apply event, and schedules it again if the node runs and a batch waits.
  void schedule_apply(NodeSlot& node);
  void apply_batch(NodeSlot& node);

  // --- Network
  Link& link(Endpoint from, Endpoint to);
  Link link_or_default(Endpoint from, Endpoint to) const;
  void send(InFlight&& message);
  bool is_absent(NodeId id) const;
  bool reaches(NodeSlot& slot, NodeId to);
  void send_synced(NodeSlot& from);
  void show_asks(NodeSlot& from, std::uint64_t round);
  void forget_asks(NodeId from);
  // Sends a vote request that waits for its sender's disk, by finishing the pending writes at once.
  // Returns false if the sender crashed or halted instead.
  bool leave_now(std::uint64_t message);
  InFlight flight_of(NodeId from, raft::Message message, std::uint64_t caused_by) const;
  // Encodes the message if the option `wire` is on. Otherwise removes its encoded bytes.
  void put_on_wire(InFlight& message) const;
  // Passes a Raft message to the node's core.
  void receive(NodeSlot& to, const InFlight& message);
  // Sends snapshot chunks and chunk replies. Also turns the server's notes into facts.
  void send_snapshots(NodeSlot& from);
  // Removes the message from those in flight. REQUIRES: it is in flight.
  InFlight take(std::uint64_t id) {
    const auto found = messages.find(id);
    InFlight message = std::move(found->second);
    messages.erase(found);
    return message;
  }
  void arrive(std::uint64_t id);
  void hand_over(InFlight&& message);
  // Schedules the messages that arrived while the user's program was not ready for calls.
  void hand_over_late(NodeSlot& node);
  void lose(const InFlight& message, Loss why);
  void release_held(Endpoint from, Endpoint to);
  void measure_links();

  // --- Clients
  // REQUIRES for the next two functions: the request exists.
  const RequestView& request(std::uint64_t id) const { return requests[id - 1]; }
  RequestView& edit_request(std::uint64_t id) { return requests.edit(id - 1); }
  // Records how far an attempt has come, if it is the latest one of an open request.
  void note_passage(std::uint64_t id, std::uint64_t attempt, Passage passage);
  Status call(const Request& request);
  // Returns an error if `mode` is kLease and any node has check-quorum off.
  Status check_read_mode(ReadMode mode) const;
  void ask(Client& client, NodeId silent = raft::kNoNode);
  void client_timer(Client& client);
  void start_client_timer(Client& client, Duration wait);
  void note_next_node(const Client& client);
  void serve(NodeSlot& node, const InFlight& message);
  void remark_on_lease(const NodeSlot& node, const ClientTraffic& asked);
  void send_answers(NodeSlot& node);
  void reply_arrived(Client& client, const InFlight& message);
  // Returns AsksAgain or IgnoresRedirect if reply_arrived() will act like that, or else nothing.
  Detail reaction_to(const Client& client, const InFlight& message) const;
  void finish(Client& client, Outcome outcome, kv::ErrorKind refusal = kv::ErrorKind::kNone);
  void advance_turn(Client& client);
  void count_finished(const RequestView& record);

  // --- Workload (cluster_workload.cc)
  Status set_workload(const Workload& command);
  void think(Client& client);
  void work(Client& client);
  void learn(Client& client, const RequestView& record);

  // --- Commands
  Status carry_out(const Command& command);
};

}  // namespace sim
