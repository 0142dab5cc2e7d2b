// The key-value server of one node. It passes requests to Raft, applies committed entries, and
// answers each request once. It runs the Ready loop over a kv::Store. Its owner, the simulation,
// reports when a write is durable, since only the owner knows how long the disk takes.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kv/command.h"
#include "kv/core.h"
#include "kv/past_state.h"
#include "kv/snapshot_receiver.h"
#include "kv/snapshot_sender.h"
#include "kv/state_machine.h"
#include "kv/store.h"
#include "kv/watcher.h"
#include "raft/hard_state_writer.h"

namespace kv {

// Matches an answer to its request. The owner chooses it; it must be unique among open requests.
using Ticket = std::uint64_t;

enum class ErrorKind : std::uint8_t {
  kNone,
  kNotLeader,      // the node is not the leader; the request has no effect
  kStaleCommand,   // its entry can never commit; only an earlier attempt can have taken effect
  kEpochNotMatch,  // the request's conf_ver is not the configuration's
  kStoreNotMatch,  // the request names another node
  kDropped,        // Raft did not take the proposal
  kTooLarge,       // an append would exceed kMaxValueBytes, so this attempt has no effect
  // This attempt has no effect. An earlier one may have had, but its session would be gone by now.
  kSessionExpired,
};

struct Answer {
  Ticket ticket = 0;
  ErrorKind error = ErrorKind::kNone;
  raft::NodeId hint;  // kNotLeader: the leader, or 0 if it is unknown
  Output output;
  raft::Index index;  // the entry that was applied; 0: none
};

// What the server checks before it proposes, in this order: store, leadership, term, conf_ver.
struct Header {
  std::optional<raft::NodeId> store;
  std::optional<raft::Term> term;
  std::optional<std::uint64_t> conf_version;
  // An index that was committed before the first attempt of this write. With it, the server can
  // tell a new client from one whose session has expired (thesis 6.3). Without it, the client
  // counts as new.
  std::optional<raft::Index> since{};
};

// How a read is answered (thesis section 6.4). Of these only kLocal may be stale.
enum class ReadWay : std::uint8_t {
  kUsual,  // by a read index, as raft::Config::read_mode says
  kIndex,  // by a read index that a majority confirms
  kLease,  // by a read index, without a heartbeat while the leader's lease holds
  kLog,    // as an entry of the log
  kLocal,  // from this node's own rows, even if it is not the leader
};

// What happened when entries were applied, for observers.
struct Applied {
  raft::Index first;
  raft::Index last;
  std::vector<raft::EntryPtr> entries;
  raft::Index compacted;  // the log now starts after this entry; 0: nothing was compacted
};

// The options for compaction, sessions and snapshots.
struct ServerOptions {
  // A leader proposes to compact the log once this many applied entries, or bytes of them, lie in
  // it. 0: never.
  std::uint64_t log_gc_count = 0;
  std::uint64_t log_gc_bytes = 0;
  std::uint64_t session_limit = 1000;  // the most sessions to keep; 0: no limit
  SnapshotLimits snapshot;
  // Committed entries wait until the owner calls Server::release_deferred().
  bool defers_apply = false;
  bool operator==(const ServerOptions&) const = default;
  // No member has ever had a session_limit below this. With fewer sessions, none has expired.
  std::uint64_t least_session_limit = 1;
};

// One round of the Ready loop.
struct Round {
  std::uint64_t number = 0;  // from 1
  bool wrote = false;        // one transaction was written; nothing of it is durable yet
  raft::Index first;         // the first entry that it wrote; 0: none
  raft::Index last;
  raft::SnapshotPtr installed;          // a snapshot took the place of log and state; null: none
  std::uint64_t chunk = 0;              // the snapshot chunk that it wrote to the disk; 0: none
  std::uint64_t chunks = 0;             // the number of chunks in that snapshot
  std::vector<raft::Message> messages;  // may be sent at once
  raft::Index deferred{};  // the last committed entry that began to wait in this round; 0: none
  bool joined = false;  // it only waits for an earlier round, and has no messages of its own left
};

// A message that may be sent, because the writes that it waited for are durable.
struct SyncedMessage {
  raft::Message message;
  std::uint64_t round = 0;  // the round that produced it
};

// The state of a server apart from its core and its store. It is copied member by member, so each
// new member belongs here; otherwise copies would lack it.
class ServerState {
 protected:
  // A proposal that has no outcome yet: its log entry and its request.
  struct Pending {
    raft::Term term;
    raft::Index index;
    Ticket ticket = 0;
    std::uint64_t client = 0;
    std::uint64_t sequence = 0;
    bool reads = false;  // the request is a read, so no session records it
  };
  // A read that waits for its index, or for the state machine to reach it.
  struct Read {
    std::optional<Command> command;  // nullopt: the index itself is asked for
    raft::Term term;                 // the read is refused if the term or the leader changes
    raft::NodeId leader;
    std::optional<raft::Index> index;
    std::uint64_t ticks = 0;  // how long it has waited for another node's answer
  };
  // A Ready whose write, or an earlier one, is not durable yet.
  struct Outstanding {
    raft::ReadyId id;
    std::uint64_t number = 0;
    bool wrote = false;
    std::vector<raft::Message> after_sync;
    std::vector<ChunkAnswer> chunks;
    bool of_raft = true;       // false for a snapshot chunk, which has no `id`
    bool installs = false;     // the write installs a snapshot
    std::uint64_t joined = 0;  // how many of the next rounds it stands for, too
  };
  // Applied entries that found no room on the disk.
  struct UnwrittenApply {
    ApplyWrite write;
    Applied what;
    std::vector<Answer> answers;
    bool undone = false;             // the rows in memory were rolled back
    raft::Term compacted_term = {};  // the term of the entry `what.compacted`
  };

  // The keys and the clients whose rows and sessions may differ from the stored ones.
  struct Unsaved {
    std::set<std::string> keys;
    std::set<std::uint64_t> clients;
  };

  raft::Dialect dialect_ = raft::Dialect::kEtcd;
  ServerOptions options_;
  raft::MistakeSet mistakes_;
  std::uint64_t election_tick_ = 10;
  StateMachine machine_;
  raft::Index applied_;
  // Only in figure 2, where the store has the last snapshot, and not the state machine. Copies
  // share it until one of them applies an entry. Null: nothing differs.
  std::shared_ptr<Unsaved> unsaved_;
  // The highest index in an applied compaction. Entries that a snapshot transfer needs go later.
  raft::Index compact_goal_;
  raft::Index compact_proposed_;  // the last compaction that this leader has proposed
  raft::Index counted_from_;      // log_bytes_ covers the entries (counted_from_, counted_to_]
  raft::Index counted_to_;
  std::uint64_t log_bytes_ = 0;
  bool maintenance_due_ = false;
  SnapshotSender sender_;
  SnapshotReceiver receiver_;
  std::vector<Note> notes_;
  raft::HardStateWriter hard_state_writer_;
  std::deque<Pending> pending_;  // in the order of proposal: by term, then by index
  // The last request of each client among the unapplied entries up to `through`, in a leader's
  // term.
  struct Logged {
    raft::Term term;
    raft::Index through;
    std::map<std::uint64_t, std::uint64_t> sequences;
  } logged_;
  std::map<Ticket, Read> reads_;
  std::vector<Answer> answers_;
  std::vector<raft::EntryPtr> to_apply_;
  std::list<raft::EntryPtr> deferred_;  // they follow `to_apply_`
  std::list<Outstanding> outstanding_;
  std::vector<SyncedMessage> synced_;
  std::uint64_t next_round_ = 1;
  std::uint64_t durable_round_ = 0;
  std::string halted_;  // why the server is halted; empty if it runs
  bool disk_is_full_ = false;
  std::uint64_t ticks_waiting_for_disk_ = 0;  // since the disk last finished a write of the log
  bool disk_is_stalled_ = false;
  // How fast the others commit while a leader waits for its own disk.
  struct OthersPace {
    std::uint64_t ticks = 0;
    std::list<std::pair<raft::Index, std::uint64_t>> open;  // the log's end, and the tick of that
    raft::Index seen;                                       // the log's end at the last tick
    raft::Index quick;  // the last entry that they committed within an election timeout
  } pace_;
  // The merged writes of the Readies that did not fit on the disk; nullopt if none wait.
  std::optional<LogWrite> unwritten_log_;
  raft::SnapshotPtr unwritten_install_;  // the snapshot in it
  std::optional<UnwrittenApply> unwritten_apply_;
  // Set only for the user's own program, and only if the state is known.
  std::shared_ptr<const PastState> past_;
  std::vector<std::shared_ptr<const PastState>> earlier_pasts_;
};

class Server : private ServerState {
 public:
  struct Options {
    raft::Config raft;  // `applied` is taken from the store
    ServerOptions server;
    Watcher* watcher = nullptr;  // only open() reads it; see watch()
  };

  // Creates the core from the content of the store.
  using MakeCore = std::function<Result<std::unique_ptr<Core>>(
      const raft::Config& config, const Store& store, raft::Observer* observer)>;

  // Opens the server on the store. An empty `make_core` selects the built-in core. Errors:
  // kCorruption, kInvalidArgument, and those of `make_core`.
  static Result<Server> open(Options options, std::unique_ptr<Store> store,
                             raft::Observer* observer, const MakeCore& make_core = {});
  Server(Server&&) noexcept = default;
  Server& operator=(Server&&) noexcept = default;
  // Copies the server. `store` must have the same content as the original's.
  Server clone(std::unique_ptr<Store> store, raft::Observer* observer) const;
  // Reports the rules of the server and its core, and each Ready, from now on. Null ends that. A
  // copy of the server has no watcher.
  void watch(Watcher* watcher);

  // Handles a request. take_answers() returns its answer, perhaps at once. `way` is for reads.
  void request(Ticket ticket, const Header& header, const Command& command,
               ReadWay way = ReadWay::kUsual);
  // Asks the core for a read index; a follower asks its leader. The answer is the index, as text,
  // or not-leader if there is no leader to ask, or it changes meanwhile.
  void read_index(Ticket ticket, const Header& header);
  std::uint64_t open_reads() const { return reads_.size(); }
  // Proposes to compact the log through `last` (0: all that is applied but the last entry). Nothing
  // happens if it is compacted already. Errors: kInvalidArgument if `last` is not applied here.
  // The answer has no ticket. In figure 2 any node compacts all that it has applied, at its next
  // maintain().
  Result<ErrorKind> compact(raft::Index last);
  // Proposes a membership change (thesis chapter 4). `first_version` selects the V1 entry. Errors:
  // kInvalidArgument if the change does not fit a V1 entry. It produces no Answer.
  Result<ErrorKind> change(const raft::ConfChange& change, bool first_version);
  // Returns the new answers, in order. A request gets one answer. It gets none if this node cannot
  // know its outcome; the client then retries.
  std::vector<Answer> take_answers();
  bool has_answers() const { return !answers_.empty(); }

  // One tick of the node's clock, for the core and for housekeeping.
  void tick();
  // Changes the settings of a running server (see RawNode::reconfigure).
  void reconfigure(const Options& options);
  const ServerOptions& options() const { return options_; }
  raft::Dialect dialect() const { return dialect_; }

  // True if there is anything to write, send or apply.
  bool has_work() const;
  // Takes a Ready: persists its entries and hard state in one transaction (if there are any) and
  // keeps its committed entries for apply_committed(). Errors: those of Store; the server is halted
  // then.
  Result<Round> persist_ready();
  // Applies what the last Ready handed out, in one transaction. nullopt: there was nothing. Errors
  // as above.
  Result<std::optional<Applied>> apply_committed();
  // Lets apply_committed() take the deferred entries up to `last` (ServerOptions::defers_apply).
  void release_deferred(raft::Index last);
  // Returns the requests that only wait until a committed entry is applied, each with that entry.
  std::vector<std::pair<Ticket, raft::Index>> awaiting_apply() const;
  // Does a bounded piece of compaction or cleanup, in one transaction. Returns true if it wrote.
  // Errors as above.
  Result<bool> maintain();
  // The write of round `number` is durable, and with it all before it.
  void log_durable(std::uint64_t number);
  // Snapshots, in and out (kv/server_snapshot.cc). Chunks and their answers travel beside Raft's
  // messages; the core gets MsgSnap when the last chunk is verified.
  void receive(const SnapshotChunk& chunk);
  void receive(const ChunkReply& reply);
  bool has_chunk() const {
    // Figure 2 stores the chunk's term before it answers.
    return halted_.empty() && receiver_.has_chunk() && (etcd() || !node_->has_ready());
  }
  // Puts the oldest chunk that has arrived on the disk, in one transaction. Errors as above.
  Result<Round> stage_chunk();
  std::vector<ChunkPtr> take_chunks() { return sender_.take_chunks(); }
  std::vector<ReplyPtr> take_chunk_replies() { return receiver_.take_replies(); }
  // Returns the nodes to which a snapshot transfer has started since the last call.
  std::vector<raft::NodeId> take_transfers_begun() { return sender_.take_begun(); }
  // Returns the notes of the core and the server since the last call.
  std::vector<Note> take_notes();
  // False if the four calls above would return nothing. It does not know of a user's program's
  // notes.
  bool has_news() const { return sender_.has_news() || receiver_.has_replies() || !notes_.empty(); }
  const SnapshotSender& snapshots() const { return sender_; }
  // The source of snapshots for the user's program. The owner keeps it across a crash.
  const std::shared_ptr<const PastState>& past() const { return past_; }
  void remember_past(std::shared_ptr<const PastState> past);
  // Returns the states that past() has replaced since the last call. After a crash, the disk may be
  // back at one of them.
  std::vector<std::shared_ptr<const PastState>> take_earlier_pasts() {
    return std::exchange(earlier_pasts_, {});
  }

  // True if no round waits for its write, and none has messages that were not taken.
  bool rounds_finished() const { return outstanding_.empty() && synced_.empty(); }
  // Returns the vote requests that wait until the write of that round is durable.
  std::vector<raft::Message> asks_behind(std::uint64_t round) const;
  // Returns the messages whose writes have become durable, in order.
  std::vector<SyncedMessage> take_synced_messages();
  bool has_synced_messages() const { return !synced_.empty(); }
  // Stops the server until the node restarts. `reason` is one clause.
  void halt(std::string reason);

  Core& raft() { return *node_; }
  const Core& raft() const { return *node_; }
  const Store& store() const { return *store_; }
  Store& store() { return *store_; }
  const Rows& rows() const { return machine_.rows(); }
  const Sessions& sessions() const { return machine_.sessions(); }
  // Saves memory if `peer` has the same rows and sessions. Earlier references to them become void.
  void share_equal_rows(const Server& peer) { machine_.share_if_equal(peer.machine_); }
  raft::Index applied() const { return applied_; }
  // True while a write waits for disk space. The node neither leads nor acknowledges, and its
  // stored term, vote and log do not change. Each persist_ready() and apply_committed() retries the
  // write.
  bool disk_is_full() const { return disk_is_full_; }
  // True from the moment it steps down because its disk hangs until that disk finishes a write.
  bool disk_is_stalled() const { return disk_is_stalled_; }
  // Returns why the server is halted, or null if it runs.
  const char* halted() const;

 private:
  Server(ServerState state, std::unique_ptr<Core> node, std::unique_ptr<Store> store);

  void take_options(const Options& options);
  // Reports the rules of the state machine for an entry that it has just applied. `rows` and
  // `sessions` are the sizes of those lists in `write` before the entry.
  void report_effects(const Command& command, raft::Index index, const ApplyWrite& write,
                      std::size_t rows, std::size_t sessions) const;
  // These two mark a rule, as in the core. asks() returns `answer`.
  bool asks(Rule rule, bool answer, std::uint64_t first = 0, std::uint64_t second = 0) const {
    if (watcher_ != nullptr) [[unlikely]]
      watcher_->checked({rule, answer, first, second, *this});
    return answer;
  }
  void does(Rule rule, std::uint64_t first = 0, std::uint64_t second = 0) const {
    asks(rule, true, first, second);
  }

  // True if this deliberate mistake is switched on (raft/mistakes.h).
  bool wrong(Mistake mistake) const { return mistakes_.has(mistake); }
  bool etcd() const { return dialect_ == raft::Dialect::kEtcd; }
  bool figure_2() const { return dialect_ == raft::Dialect::kFigure2; }
  // Only mistakes call these two.
  Status write_vote_first(const LogWrite& write);
  void refuse_from(raft::Index index);

  ErrorKind check(const Header& header) const;
  // Reads (kv/server_reads.cc).
  void ask_for_index(Ticket ticket, Read read, std::optional<raft::ReadMode> mode);
  void take_read_states(const std::vector<raft::ReadState>& states);
  void answer_reads();
  void expire_lost_reads();
  void take_committed(const std::vector<raft::EntryPtr>& entries, Round& round);
  void apply_change(const raft::Entry& entry, ApplyWrite& write);
  void propose(Answer answer, const Header& header, Command command);
  void remember(Ticket ticket, const Command& command);
  bool is_settled(const Pending& pending, raft::Index index, raft::Term term) const;
  void give_result(Ticket ticket, const Output& output, raft::Index index);
  void answer(raft::Index index, raft::Term term, const Output& output);
  void answer_covered(raft::Index index, raft::Term term);
  bool knows_outcome(const Pending& pending, raft::Index covered) const;
  void answer_unapplied(const Pending& pending);
  void refuse_stale(Ticket ticket);
  void finish_rounds();
  // Sessions (kv/server_sessions.cc).
  bool has_sessions_from(raft::Index first) const;
  bool admit_write(const Header& header, Command& command);
  bool is_logged(const Command& command);
  // Waiting for a slow disk (kv/server_waiting.cc).
  Outstanding* find_waiting(const std::function<bool(Outstanding&)>& fits);
  bool joins_last_round(raft::Ready& ready);
  bool replaces_waiting_answer(ChunkAnswer& answer);
  void watch_disk();
  void measure_others();
  // kv/server_snapshot.cc
  void hear(const SnapshotChunk& chunk);
  void start_transfers(std::vector<raft::Message>& messages);
  void report_transfers();
  void pump_transfers();
  SnapshotReceiver::Node as_receiver() {
    return {*node_, *store_, applied_, *this, watcher_, notes_};
  }
  // Queues a reply to a chunk until all writes so far are durable. Returns the round's number.
  std::uint64_t answer_when_durable(ChunkAnswer answer, bool wrote);
  Status take_over_installed(const SnapshotWrite& write);
  void drop_deferred(raft::Index covered);
  // Log GC (kv/log_gc.cc).
  void forget_dropped_compaction();
  void collect_log();
  raft::Index index_to_propose(std::uint64_t count) const;
  ErrorKind propose_compaction(raft::Index last);
  // True if every entry in (after, through] only asks for a compaction.
  bool only_compactions(raft::Index after, raft::Index through) const;
  raft::Index compactable(raft::Index wanted, raft::Index applied) const;
  void count_log_bytes();
  // The store has dropped its log up to this entry, of this term.
  void log_compacted(raft::Index through, raft::Term term);
  // The snapshots of figure 2 (kv/server_saving.cc).
  void note_unsaved(const ApplyWrite& write);
  bool snapshot_is_due() const;
  Status save_snapshot();
  // Writes `unwritten_log_`. If the disk is full, it keeps waiting, and `round.wrote` stays false.
  Status write_waiting(Round& round);
  Status write_term_alone();
  void note_room();
  bool apply_waits_for_write() const;
  bool found_no_room(const Status& written) const;
  bool must_halt(const Status& written) const;
  void update_may_lead();
  Status apply_entry(const raft::Entry& entry, ApplyWrite& write);
  // Writes `unwritten_apply_` and answers its requests. If the disk is full, both wait.
  Result<std::optional<Applied>> write_apply();

  std::unique_ptr<Core> node_;
  std::unique_ptr<Store> store_;
  Watcher* watcher_ = nullptr;  // not owned
};

}  // namespace kv
