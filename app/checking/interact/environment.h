// The cluster of an interaction file: Raft cores with storage in memory, the messages in flight,
// and queues of work for the storage threads. Nothing happens without a command.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/checking/interact/format.h"
#include "app/checking/interact/in_flight.h"
#include "app/checking/interact/log_lines.h"
#include "app/checking/interact/safety.h"
#include "app/checking/interact/state.h"
#include "raft/driver.h"
#include "raft/hard_state_writer.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"

namespace interact {

// The options of `add-nodes`. A node keeps them, since `restart` needs them again.
struct NodeOptions {
  raft::Config core;
  bool async_storage_writes = false;
  bool as_server = false;   // the node behaves like kv/server.cc
  raft::Snapshot snapshot;  // the node's initial state; index 0 means an empty log
  bool bootstrap = false;   // at least one field of the snapshot was given
};

// A node whose messages a command delivers or drops.
struct Recipient {
  raft::NodeId id;
  bool drop = false;
};

// Observes everything that happens, for example to record a trace.
class Witness {
 public:
  virtual ~Witness() = default;
  virtual void began(const raft::RawNode& core, bool again) = 0;
  virtual void crashed(raft::NodeId node) = 0;
  // `core` is null while the core is being created.
  virtual void decided(raft::NodeId node, const raft::RawNode* core, const raft::Event& event) = 0;
  virtual void stored(raft::NodeId node, const raft::HardState& state, raft::Index last) = 0;
  virtual void applied(raft::NodeId node, const std::vector<raft::EntryPtr>& entries) = 0;
  virtual void sent(const Envelope& envelope) = 0;
  virtual void arrived(const Envelope& envelope, bool lost) = 0;
};

class Environment {
 public:
  // A trace file has the same limit on the number of nodes.
  static constexpr std::uint64_t kMostNodes = 1000;

  Environment() = default;
  Environment(const Environment&) = delete;
  Environment& operator=(const Environment&) = delete;

  // --- These write the output of the current command.
  void write(std::string_view text);
  void write_line(std::string_view text);
  void log(Level level, const std::string& text);
  Level level() const { return level_; }
  void set_level(Level level) { level_ = level; }
  std::string take_output() { return std::exchange(output_, {}); }
  // Runs `work`, and indents its output by two spaces.
  Status indented(const std::function<Status()>& work);

  const InFlight& in_flight() const { return in_flight_; }
  // REQUIRES: exists(id).
  bool has_append_work(raft::NodeId id) const {
    return !node(id).append_work.empty() || !node(id).driver.pending().empty();
  }

  // --- These run commands. An error's message becomes part of the output.
  Status add_nodes(std::uint64_t count, const NodeOptions& options);
  Status process_ready(raft::NodeId id);
  // These two always return ok. They print any error instead.
  Status process_append(raft::NodeId id);
  Status process_apply(raft::NodeId id);
  // Delivers or drops the recipients' messages, and returns their number. If `type` is set, other
  // types of message stay in flight.
  std::size_t deliver(const std::vector<Recipient>& recipients,
                      std::optional<raft::MessageType> type);
  // Delivers only the node's nth message, counted from 1. Returns false if there are fewer.
  bool deliver_nth(raft::NodeId id, std::uint64_t nth);
  void duplicate(raft::NodeId id);
  // Runs these nodes until they have nothing left to do. An empty list means all running nodes.
  Status stabilize(const std::vector<raft::NodeId>& ids);
  Status step_by_hand(raft::NodeId id, std::string_view message);
  Status send_snapshot(raft::NodeId from, raft::NodeId to);
  Status compact(raft::NodeId id, raft::Index index);
  void print_log(raft::NodeId id);
  void print_states();
  void print_status(raft::NodeId id);
  void crash(raft::NodeId id);
  Status restart(raft::NodeId id);
  void check_safety();
  // Records the nodes' current state for check_safety().
  void observe_safety();
  // The witness is not owned and may be null.
  void watch(Witness* witness) { witness_ = witness; }
  // Tells the witness which messages were sent since the last call.
  void tell_sent();

  // Checks that the node exists and is up. Errors: kNotFound if there is no such node, kUnavailable
  // if it is down.
  Status find(raft::NodeId id) const;
  bool exists(raft::NodeId id) const { return id.value >= 1 && id.value <= nodes_.size(); }
  // REQUIRES: find(id) succeeds.
  raft::RawNode& core(raft::NodeId id) { return *node(id).core; }

 private:
  // As in etcd's test environment, snapshot() returns the current state machine, not the stored
  // snapshot.
  class Storage : public raft::MemoryStorage {
   public:
    Result<raft::SnapshotPtr> snapshot() const override;
    State newest;
  };
  class Logger : public raft::Observer {
   public:
    Logger(Environment* environment, raft::NodeId id) : environment_(environment), id_(id) {}
    void observe(const raft::Event& event) override;
    void step(const raft::Step& step) override;

   private:
    Environment* environment_;
    raft::NodeId id_;
  };
  // A pending write of an as_server node, and the state machine that is stored with it.
  struct ServerWrite {
    Envelope work;
    State state;
  };
  struct ServerHost;
  struct Node {
    raft::NodeId id;
    NodeOptions options;
    std::unique_ptr<Storage> storage;
    std::unique_ptr<Logger> logger;
    std::optional<raft::RawNode> core;  // empty while the node is down
    // The queues of etcd's two storage threads. Only nodes with async_storage_writes use them.
    std::deque<Envelope> append_work;
    std::deque<Envelope> apply_work;
    // With as_server: the writes that are not durable yet, and the state machine on the disk.
    raft::Driver<ServerWrite> driver;
    State stored_state;
    raft::HardStateWriter hard_state_writer;
  };

  Node& node(raft::NodeId id) { return nodes_[static_cast<std::size_t>(id.value - 1)]; }
  const Node& node(raft::NodeId id) const { return nodes_[static_cast<std::size_t>(id.value - 1)]; }
  NodeLook& look_of(raft::NodeId id) { return looks_[static_cast<std::size_t>(id.value - 1)]; }
  Status open(Node& node);
  Status write_storage(Node& node, const std::optional<raft::HardState>& hard_state,
                       const std::vector<raft::EntryPtr>& entries,
                       const raft::SnapshotPtr& snapshot);
  Status apply(Node& node, const std::vector<raft::EntryPtr>& entries);
  Status process_ready_async(Node& node, const raft::Ready& ready);
  Status process_ready_sync(Node& node, const raft::Ready& ready);
  // Prints a write of the append thread, stores it, and prints the responses that waited for it.
  Status store_work(Node& node, const Envelope& work, const std::vector<Envelope>& responses);
  Status finish_write_async(Node& node);
  void print_responses(const std::vector<Envelope>& responses);
  static std::vector<Envelope> envelopes_of(const std::vector<raft::Message>& messages);
  // Builds a Ready's MsgStorageAppend. Its responses are the messages that wait for the write.
  static Envelope append_work_of(raft::NodeId id, const raft::Ready& ready);
  // These three are defined in as_server.cc.
  Status process_ready_as_server(Node& node);
  Status finish_write_as_server(Node& node);
  void crash_as_server(Node& node);
  // Delivers the message to its receiver's core, and prints any error.
  void hand_over(const Envelope& envelope);
  Status step(Node& node, const Envelope& envelope);
  void look_at(const Node& node, NodeLook& look) const;
  std::deque<Node> nodes_;  // node i is at position i - 1
  InFlight in_flight_;
  Level level_ = Level::kDebug;
  std::string output_;
  SafetyBook safety_;
  std::vector<NodeLook> looks_;  // each node's state after the last command
  Witness* witness_ = nullptr;
  std::uint64_t numbers_ = 0;  // the last Envelope::number given out
};

}  // namespace interact
