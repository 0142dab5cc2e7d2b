#include "app/simulation/cluster/cluster.h"

#include <deque>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/cluster/first_members.h"
#include "app/support/words/error.h"
#include "raft/assert.h"
#include "raft/node_name.h"
#include "storage/plain_database.h"
#include "storage/schema.h"

namespace sim {
namespace {

// Returns the first running node that has applied as much as `slot`, or else `slot` itself.
const NodeSlot& first_as_far(const std::vector<std::unique_ptr<NodeSlot>>& nodes,
                             const NodeSlot& slot) {
  for (const auto& other : nodes) {
    if (slot.server && other->server && other->server->applied() == slot.server->applied())
      return *other;
  }
  return slot;
}

std::optional<raft::ConfState> first_members_of(
    const std::vector<std::unique_ptr<NodeSlot>>& nodes) {
  std::deque<storage::SimDisk> copies;  // opening a store may write
  std::vector<std::unique_ptr<storage::NodeStore>> stores;
  for (const auto& slot : nodes) {
    auto store = slot->file.empty() ? storage::NodeStore::open(copies.emplace_back(slot->disk), {})
                                    : storage::NodeStore::open(slot->file, {});
    if (store) stores.push_back(*std::move(store));
  }
  return first_members(stores);
}

// Refuses a database of the other dialect. What its tables hold means something else there.
Status check_stored_dialect(const ClusterConfig& config, NodeId node, std::string_view database) {
  const std::optional<raft::Dialect> stored = storage::dialect_of_database(database);
  if (!stored || stored == config.dialect()) return ok();
  return words::invalid(
      words::phrase("the database of {1} comes from the other Raft; to go on with it, begin the "
                    "scenario with: dialect {2}",
                    raft::node_name(node), dialect_name(*stored)));
}

Status check_stored_dialects(const ClusterConfig& config,
                             const std::vector<std::string>& databases) {
  for (std::uint64_t id = 1; id <= kMaxNodes; ++id) {
    if (id <= databases.size()) RAFT_TRY(check_stored_dialect(config, {id}, databases[id - 1]));
    if (config.disk_directory.empty()) continue;
    const std::string file = config.disk_directory + "/" + storage::NodeStore::file_name({id});
    if (const auto bytes = storage::NodeStore::file_bytes(file))
      RAFT_TRY(check_stored_dialect(config, {id}, *bytes));
  }
  return ok();
}

}  // namespace

Cluster::Cluster(std::unique_ptr<State> state) : state_(std::move(state)) {}
Cluster::Cluster(Cluster&&) noexcept = default;
Cluster& Cluster::operator=(Cluster&&) noexcept = default;
Cluster::~Cluster() = default;

Result<Cluster> Cluster::boot(ClusterConfig config, const std::vector<std::string>& databases) {
  if (config.nodes < 1 || config.nodes > kMaxNodes) {
    return Error{Code::kInvalidArgument,
                 "a cluster has 1 to 9 nodes, not " + std::to_string(config.nodes)};
  }
  for (const Boot& boot : config.boots) RAFT_TRY(check_boot(boot, config.nodes));
  if (!config.boots.empty() && !(databases.empty() && config.disk_directory.empty())) {
    return Error{Code::kInvalidArgument,
                 "boot lines draw new databases, so they go with neither disk-images nor --disk"};
  }
  RAFT_TRY(check_dialect(config));
  config.options.resize(kMaxNodes);
  auto state = std::make_unique<State>();
  state->first_options = config.options.front();
  state->config = std::move(config);
  state->owes_apply_remark = ignores_apply_latency(state->config);
  state->network_rng = raft::Rng(state->config.seed, static_cast<std::uint64_t>(Stream::kNetwork));
  if (!state->config.disk_directory.empty()) {
    RAFT_TRY_ASSIGN(state->folder, storage::FolderLock::hold(state->config.disk_directory));
  }
  RAFT_TRY(check_stored_dialects(state->config, databases));
  if (!state->config.disk_directory.empty())
    state->stored_members = storage::members_in(state->config.disk_directory, kMaxNodes);
  for (std::uint64_t i = 1; i <= state->config.nodes; ++i) {
    NodeSlot& slot = state->add_node({i});
    if (i <= databases.size() && !databases[i - 1].empty()) {
      slot.disk.put_file(storage::NodeStore::kFileName, databases[i - 1]);
    }
    if (!state->config.boots.empty()) RAFT_TRY(state->write_drawn_database(slot));
  }
  const bool stored = !databases.empty() || state->stored_members;
  if (stored && since::kNewNodeStartsAsTheFirstDid.in(state->config.rules))
    state->stored_members = first_members_of(state->nodes);
  RAFT_TRY(state->boot_all());
  state->measure_links();
  state->drop_void_items();
  return Cluster(std::move(state));
}

Result<std::string> Cluster::database(NodeId node) const {
  if (!state_->has_node(node)) {
    return Error{Code::kNotFound, "there is no node " + raft::node_name(node)};
  }
  const std::string& file = state_->node(node).file;
  if (!file.empty()) return storage::NodeStore::file_bytes(file);
  storage::SimDisk copy = state_->node(node).disk;
  copy.set_faults({});
  // Opening the store rolls back a transaction that a crash interrupted.
  const auto store = storage::NodeStore::open(copy, {});
  if (!store) return store.error();
  return copy.contents(storage::NodeStore::kFileName).value_or("");
}

raft::ConfState Cluster::boot_configuration() const { return state_->boot_configuration(); }

const storage::SimDisk& Cluster::disk(NodeId node) const {
  return std::as_const(*state_).node(node).disk;
}

raft::RawNode Cluster::core(NodeId node, const raft::Storage& storage) const {
  const raft::RawNode* core = std::as_const(*state_).node(node).server->raft().built_in();
  RAFT_ASSERT(core != nullptr);
  return core->clone(storage, nullptr);
}

Cluster Cluster::clone() const { return Cluster(state_->clone()); }

void Cluster::set_fact_sink(FactSink* sink) { state_->sink = sink; }

void Cluster::watch(Watchers* watchers) {
  state_->watchers = watchers;
  for (const auto& slot : state_->nodes) {
    if (!slot->server) continue;
    NodeWatcher* watcher = watchers != nullptr ? &watchers->of(slot->id) : nullptr;
    slot->server->watch(watcher);
    static_cast<storage::NodeStore&>(slot->server->store())
        .watch(watcher != nullptr && watchers->watches_sql() ? watcher : nullptr);
  }
}

Status Cluster::execute(const Command& command) {
  state_->begin_event();
  Status done = state_->carry_out(command);
  state_->measure_links();
  if (!done) --state_->events;
  state_->touched = kAllNodes;
  state_->end_event();
  return done;
}

Status Cluster::arrive(std::uint64_t message) {
  const auto found = state_->messages.find(message);
  const bool on_its_way = found != state_->messages.end() && !found->second.waiting &&
                          found->second.unwritten_round == 0;
  if (!on_its_way) {
    MessageSelector selector;
    selector.id = message;
    return execute(Deliver{selector});
  }
  state_->begin_event();
  state_->arrive(message);
  state_->end_event();
  return ok();
}

void Cluster::step() {
  RAFT_ASSERT(has_next());
  const QueueItem item = state_->queue.first();
  state_->queue.drop_first();
  state_->now = item.at;
  state_->begin_event();
  state_->handle(item);
  state_->end_event();
}

bool Cluster::has_next() const { return !state_->queue.empty(); }

Instant Cluster::next_instant() const { return state_->queue.first().at; }

Due Cluster::due() const {
  const State& state = *state_;
  const QueueItem& item = state.queue.first();
  Due next{item.phase, item.subject};
  if (item.phase == Phase::kSync) {
    next.round = state.node({item.subject}).syncs.front().round;
  } else if (item.phase == Phase::kClient) {
    if (const auto& open = state.clients.at(item.subject).open) {
      next.request = open->request;
      next.backs_off = open->backing_off;
    }
  }
  return next;
}

void Cluster::advance_clock(Instant at) {
  RAFT_ASSERT(!has_next() || next_instant() >= at);
  if (state_->now < at) state_->now = at;
}

void Cluster::run_until(Instant at) {
  while (has_next() && next_instant() < at) step();
  advance_clock(at);
}

std::vector<ArmedTrap> Cluster::traps() const {
  std::vector<ArmedTrap> out;
  for (const auto& slot : state_->nodes) {
    if (slot->trap) out.push_back(*slot->trap);
  }
  return out;
}

Cluster::Moment Cluster::moment() const {
  if (!state_->moment_asked) state_->moment_asked = std::make_shared<const char>();
  return state_->moment_asked;
}

Position Cluster::position() const { return {state_->now, state_->events}; }

const ClusterConfig& Cluster::config() const { return state_->config; }

void Cluster::State::begin_event() {
  ++events;
  cause = 0;
  moment_asked.reset();
}

void Cluster::State::end_event() {
  drop_void_items();
  changed_nodes = touched;
  outdated = static_cast<std::uint16_t>(outdated | touched);
  touched = 0;
}

// ---------------------------------------------------------------- the queue

void Cluster::State::push(Instant at, Phase phase, std::uint64_t subject, std::uint64_t stamp) {
  const std::uint64_t order = phase == Phase::kTick ? subject : next_order++;
  queue.add({at, phase, order, subject, stamp});
}

bool Cluster::State::is_void(const QueueItem& item) const {
  switch (item.phase) {
    case Phase::kSync:
      return node({item.subject}).sync_stamp != item.stamp;
    case Phase::kApply:
      return node({item.subject}).apply_stamp != item.stamp;
    case Phase::kDelivery: {
      const auto found = messages.find(item.subject);
      return found == messages.end() || found->second.held || found->second.waiting ||
             found->second.due != item.at;
    }
    case Phase::kClient: {
      const auto found = clients.find(item.subject);
      return found == clients.end() || found->second.timer_stamp != item.stamp;
    }
    case Phase::kTick:
      return node({item.subject}).tick_stamp != item.stamp;
  }
  return true;
}

// Drops cancelled items from the head of the queue.
void Cluster::State::drop_void_items() {
  while (!queue.empty() && is_void(queue.first())) queue.drop_first();
}

void Cluster::State::handle(const QueueItem& item) {
  switch (item.phase) {
    case Phase::kSync:
      // Two of a transaction's three syncs end nothing. The node's view then needs little work.
      if (NodeSlot& slot = *nodes[place({item.subject})]; slot.syncs.front().round == 0) {
        synced |= node_bit(slot.id);
        return sync_done(slot);
      }
      sync_done(node({item.subject}));
      return;
    case Phase::kApply:
      apply_batch(node({item.subject}));
      return;
    case Phase::kDelivery:
      arrive(item.subject);
      return;
    case Phase::kClient:
      client_timer(clients.at(item.subject));
      return;
    case Phase::kTick:
      tick(node({item.subject}));
      return;
  }
}

// ---------------------------------------------------------------- copies

void Cluster::share_equal_parts() {
  const auto& nodes = state_->nodes;
  for (std::size_t i = 1; i < nodes.size(); ++i) {
    NodeSlot& slot = *nodes[i];
    slot.disk.share_equal_chunks(nodes[i - 1]->disk);
    const NodeSlot& peer = first_as_far(nodes, slot);
    if (&peer != &slot) slot.server->share_equal_rows(*peer.server);
  }
  state_->outdated = kAllNodes;  // the views point to the rows
}

std::uint64_t Cluster::bytes_beyond(const Cluster& before) const {
  // The bytes that a copy never shares: the tables of nodes, links and messages, and the newest
  // parts of logs and histories. The number was measured.
  constexpr std::uint64_t kTables = 130'000;
  constexpr std::uint64_t kPerRow = 120;      // bytes per row, not counting its key and value
  constexpr std::uint64_t kEntriesAByte = 6;  // a log's pointers cost one byte per 6 entries
  std::uint64_t bytes = kTables;
  for (std::size_t i = 0; i < state_->nodes.size(); ++i) {
    const NodeSlot& slot = *state_->nodes[i];
    // The node may have been added after `before`.
    static const storage::SimDisk kNone;
    const bool old = i < before.state_->nodes.size();
    bytes += slot.disk.bytes_beyond(old ? before.state_->nodes[i]->disk : kNone,
                                    i > 0 ? state_->nodes[i - 1]->disk : kNone);
    if (!slot.server) continue;
    bytes += slot.server->raft().last_index().value / kEntriesAByte;
    const NodeSlot& peer = first_as_far(state_->nodes, slot);
    if (&peer != &slot && &peer.server->rows() == &slot.server->rows()) continue;
    for (const auto& [key, row] : slot.server->rows()) {
      bytes += kPerRow + key.size() + row.value.size();
    }
  }
  return bytes;
}

std::unique_ptr<Cluster::State> Cluster::State::clone() const {
  auto copy = std::make_unique<State>();
  static_cast<ClusterData&>(*copy) = *this;
  for (const auto& from : nodes) {
    auto slot = std::make_unique<NodeSlot>();
    static_cast<NodeData&>(*slot) = *from;
    if (!from->file.empty()) {
      // A copy must not write to the original's file, so it continues on a simulated disk.
      slot->file.clear();
      if (auto bytes = storage::NodeStore::file_bytes(from->file)) {
        slot->disk.put_file(storage::NodeStore::kFileName, *bytes);
      }
    }
    slot->observer = std::make_unique<NodeObserver>(*copy, from->id);
    if (from->server) {
      const auto& store = static_cast<const storage::NodeStore&>(from->server->store());
      slot->server.emplace(from->server->clone(store.clone(slot->disk), slot->observer.get()));
    }
    copy->nodes.push_back(std::move(slot));
  }
  return copy;
}

}  // namespace sim
