// Measures cores without servers. Messages pass in memory, and each write is durable at once. The
// unit of work is one entry applied on all nodes, or one tick of all nodes. The cases have the same
// names as in the benchmarks of the other Raft libraries that docs/performance.md compares.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/bench/bench.h"
#include "raft/driver.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"
#include "raft/wire.h"
#include "storage/node_store.h"

namespace bench {
namespace {

constexpr std::uint64_t kEntries = 60'000;
constexpr std::uint64_t kStoredEntries = 15'000;
constexpr std::uint64_t kTicks = 100'000;
constexpr std::uint64_t kWindow = 64;
// The log is compacted as in a real node: once it holds kCompactAt applied entries, all but the
// last kKept are dropped.
constexpr std::uint64_t kCompactAt = 8192;
constexpr std::uint64_t kKept = 1024;

std::string payload(std::uint64_t bytes, std::uint64_t number) {
  std::string data(bytes, '\0');
  data.front() = static_cast<char>(number | 1);
  return data;
}

// How the cores send and store. `peer` names the variant in the output.
struct Variant {
  const char* peer;
  bool coalesce;          // true: one append per follower and Ready; false: one per proposal
  bool wire;              // each message is encoded and decoded
  bool database = false;  // each Ready is written in one SQLite transaction
};

// A cluster of cores in which n1 is the leader.
class Cores {
 public:
  static Result<Cores> make(std::uint64_t nodes, const Variant& variant);

  raft::RawNode& leader() { return *nodes_.front()->core; }
  std::uint64_t applied_by_leader() const { return nodes_.front()->commands; }
  std::uint64_t sent() const { return sent_; }
  void tick();
  bool all_applied(std::uint64_t commands) const;
  // Handles one Ready of each core, then delivers the messages. Returns false if there was no work.
  Result<bool> round();
  Status quiesce();

 private:
  struct Node {
    raft::MemoryStorage memory;
    storage::SimDisk disk;
    std::unique_ptr<storage::NodeStore> database;  // null if the node uses `memory`
    std::optional<raft::RawNode> core;
    std::vector<raft::Message> inbox;
    std::uint64_t commands = 0;  // the number of commands that this node has applied
    std::uint64_t sum = 0;       // stands in for the work of a state machine
  };
  struct Host;

  explicit Cores(const Variant& variant) : variant_(variant) {}
  Status handle_ready(Node& node);
  static Status compact(Node& node, raft::Index applied);

  Variant variant_;
  std::vector<std::unique_ptr<Node>> nodes_;
  raft::Driver<> driver_;  // one driver serves all nodes, since no write is ever pending
  // These two are members only so that their vectors keep their capacity.
  raft::Ready ready_;
  std::vector<raft::Message> delivered_;
  std::uint64_t sent_ = 0;
};

Result<Cores> Cores::make(std::uint64_t nodes, const Variant& variant) {
  Cores cores(variant);
  std::vector<raft::NodeId> voters;
  for (std::uint64_t id = 1; id <= nodes; ++id) voters.push_back({id});
  for (const raft::NodeId id : voters) {
    auto node = std::make_unique<Node>();
    node->memory = raft::MemoryStorage::with_voters(voters);
    if (variant.database) {
      RAFT_TRY_ASSIGN(node->database,
                      storage::NodeStore::create(node->disk, {voters, {}, {}, {}, false}, {}));
    }
    raft::Config config;
    config.id = id;
    config.rng = raft::Rng(id.value);
    config.max_size_per_message = 1 << 20;
    config.coalesce_appends = variant.coalesce;
    const raft::Storage& storage =
        variant.database ? static_cast<const raft::Storage&>(*node->database) : node->memory;
    RAFT_TRY_ASSIGN(auto core, raft::RawNode::create(config, storage, nullptr));
    node->core.emplace(std::move(core));
    cores.nodes_.push_back(std::move(node));
  }
  RAFT_TRY(cores.leader().campaign());
  RAFT_TRY(cores.quiesce());
  if (cores.leader().role() != raft::Role::kLeader) {
    return Error{Code::kUnavailable, "n1 was not elected"};
  }
  cores.sent_ = 0;
  return cores;
}

void Cores::tick() {
  for (const auto& node : nodes_) node->core->tick();
}

bool Cores::all_applied(std::uint64_t commands) const {
  for (const auto& node : nodes_) {
    if (node->commands < commands) return false;
  }
  return true;
}

Result<bool> Cores::round() {
  bool busy = false;
  for (const auto& node : nodes_) {
    if (!node->core->has_ready()) continue;
    busy = true;
    RAFT_TRY(handle_ready(*node));
  }
  for (const auto& node : nodes_) {
    if (node->inbox.empty()) continue;
    busy = true;
    std::swap(node->inbox, delivered_);
    for (const raft::Message& message : delivered_) RAFT_TRY(node->core->step(message));
    delivered_.clear();
  }
  return busy;
}

Status Cores::quiesce() {
  for (bool busy = true; busy;) {
    RAFT_TRY_ASSIGN(busy, round());
  }
  return ok();
}

// Does one node's work for raft::Driver: it stores the log, sends messages and applies entries.
struct Cores::Host {
  Status write(raft::Ready& ready) {
    if (node.database == nullptr) {
      RAFT_TRY(node.memory.append(ready.entries));
      if (ready.hard_state) node.memory.set_hard_state(*ready.hard_state);
      return ok();
    }
    // Like the server, write nothing if only the commit index has changed.
    if (!ready.must_sync) return ok();
    kv::LogWrite write;
    write.hard_state = ready.hard_state;
    write.entries = std::move(ready.entries);
    RAFT_TRY(node.database->write_log(write));
    ready.entries = std::move(write.entries);
    node.disk.complete_all();
    return ok();
  }
  Status send(std::vector<raft::Message>& messages) {
    cores.sent_ += messages.size();
    for (raft::Message& message : messages) {
      std::vector<raft::Message>& inbox = cores.nodes_[message.to.value - 1]->inbox;
      if (cores.variant_.wire) {
        RAFT_TRY_ASSIGN(raft::Message received, raft::decode_message(raft::encode(message)));
        inbox.push_back(std::move(received));
      } else {
        inbox.push_back(std::move(message));
      }
    }
    return ok();
  }
  Status apply(const std::vector<raft::EntryPtr>& entries) {
    for (const raft::EntryPtr& entry : entries) {
      if (entry->data.empty()) continue;
      ++node.commands;
      node.sum += static_cast<unsigned char>(entry->data.front());
    }
    return ok();
  }

  Cores& cores;
  Node& node;
};

Status Cores::handle_ready(Node& node) {
  Host host{*this, node};
  RAFT_TRY(driver_.handle_ready(*node.core, host, ready_));
  if (ready_.committed_entries.empty()) return ok();
  return compact(node, ready_.committed_entries.back()->index);
}

Status Cores::compact(Node& node, raft::Index applied) {
  const raft::Index to{applied.value - std::min(applied.value, kKept)};
  if (node.database == nullptr) {
    if (applied.value <= node.memory.first_index().value + kCompactAt) return ok();
    return node.memory.compact(to);
  }
  storage::NodeStore& database = *node.database;
  if (applied.value <= database.first_index().value + kCompactAt) return ok();
  kv::ApplyWrite write;
  write.applied = applied;
  RAFT_TRY_ASSIGN(write.applied_term, database.term(applied));
  write.compact_to = to;
  RAFT_TRY(database.write_apply(write));
  RAFT_TRY(database.delete_compacted(kCompactAt));
  node.disk.complete_all();
  return ok();
}

// Proposes each command with its own call, and keeps at most kWindow of them unapplied.
Status window(Cores& cores, std::uint64_t bytes, std::uint64_t count) {
  std::uint64_t proposed = 0;
  while (!cores.all_applied(count)) {
    for (; proposed < count && proposed - cores.applied_by_leader() < kWindow; ++proposed) {
      RAFT_TRY(cores.leader().propose(payload(bytes, proposed)));
    }
    RAFT_TRY(cores.round());
  }
  return ok();
}

// Like window(), but one call proposes as many commands as fit.
Status batch(Cores& cores, std::uint64_t bytes, std::uint64_t count) {
  std::uint64_t proposed = 0;
  while (!cores.all_applied(count)) {
    raft::Message proposal{.type = raft::MessageType::kPropose, .from = cores.leader().id()};
    for (; proposed < count && proposed - cores.applied_by_leader() < kWindow; ++proposed) {
      proposal.entries.push_back(std::make_shared<const raft::Entry>(
          raft::Entry{{}, {}, raft::EntryType::kNormal, payload(bytes, proposed)}));
    }
    if (!proposal.entries.empty()) RAFT_TRY(cores.leader().step(std::move(proposal)));
    RAFT_TRY(cores.round());
  }
  return ok();
}

Status single(Cores& cores, std::uint64_t bytes, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    RAFT_TRY(cores.leader().propose(payload(bytes, i)));
    RAFT_TRY(cores.quiesce());
  }
  return ok();
}

// Proposes one command a tick, or none if `bytes` is 0.
Status ticks(Cores& cores, std::uint64_t bytes, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    cores.tick();
    if (bytes > 0) RAFT_TRY(cores.leader().propose(payload(bytes, i)));
    RAFT_TRY(cores.quiesce());
  }
  return ok();
}

// A workload: it runs `count` proposals or ticks, with commands of `bytes` bytes.
using Work = Status (*)(Cores& cores, std::uint64_t bytes, std::uint64_t count);

Status measure(const Emit& emit, const Variant& variant, const std::string& name,
               std::uint64_t nodes, std::uint64_t bytes, std::uint64_t count, Work work) {
  RAFT_TRY_ASSIGN(Cores cores, Cores::make(nodes, variant));
  const Stopwatch watch(variant.peer);
  RAFT_TRY(work(cores, bytes, count));
  watch.emit(emit, name, count);
  emit(figure(name, "msgs", static_cast<double>(cores.sent()) / static_cast<double>(count),
              variant.peer));
  if (bytes > 0 && !cores.all_applied(count)) {
    return Error{Code::kUnavailable, "a core has not applied all that was proposed"};
  }
  return ok();
}

constexpr Variant kVariants[] = {
    {"raftarium", true, false},
    {"raftarium-per-proposal", false, false},
    {"raftarium-wire", true, true},
    {"raftarium-per-proposal-wire", false, true},
};

Status measure_variant(const Emit& emit, const Variant& variant) {
  // Variants that encode their messages are ten times slower, so they do only a quarter of the
  // work.
  const std::uint64_t share = variant.wire ? 4 : 1;
  for (const std::uint64_t nodes : {3U, 5U}) {
    for (const std::uint64_t bytes : {16U, 1024U}) {
      const std::string tag = std::to_string(nodes) + "n-" + std::to_string(bytes) + "B-";
      RAFT_TRY(measure(emit, variant, tag + "window", nodes, bytes, kEntries / share, window));
      RAFT_TRY(measure(emit, variant, tag + "batch", nodes, bytes, kEntries / share, batch));
      RAFT_TRY(measure(emit, variant, tag + "single", nodes, bytes, kEntries / 4 / share, single));
    }
  }
  RAFT_TRY(measure(emit, variant, "5n-idle", 5, 0, kTicks / share, ticks));
  return measure(emit, variant, "5n-tickprop", 5, 16, kTicks / 4 / share, ticks);
}

}  // namespace

Status run_core(const Emit& emit) {
  for (const Variant& variant : kVariants) RAFT_TRY(measure_variant(emit, variant));
  return ok();
}

// Each Ready that stores something is one transaction in its node's database.
Status run_stored_cores(const Emit& emit) {
  const Variant variant{"raftarium-sql", true, false, true};
  RAFT_TRY(measure(emit, variant, "3n-16B-window", 3, 16, kStoredEntries, window));
  return measure(emit, variant, "5n-16B-window", 5, 16, kStoredEntries, window);
}

}  // namespace bench
