// Starts, ticks and crashes nodes, and runs their Ready loops.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/simulation/own_core/core.h"
#include "app/support/words/error.h"
#include "raft/assert.h"
#include "raft/node_name.h"
#include "storage/rot_recovery.h"

namespace sim {
namespace {

// Returns the last log index that this write leaves unchanged, or nullopt if it changes no entry.
std::optional<raft::Index> kept_by(const PendingSync& write) {
  std::optional<raft::Index> kept;
  if (write.first.value > 0) kept = raft::previous_index(write.first);
  if (write.installed) {
    const raft::Index before = raft::previous_index(write.installed->index);
    kept = std::min(kept.value_or(before), before);
  }
  return kept;
}

}  // namespace

raft::Index stored_through(const NodeSlot& slot) {
  raft::Index last = slot.durable;
  if (!slot.server || (slot.halted.empty() && !slot.server->disk_is_full())) return last;
  const kv::Core& core = slot.server->raft();
  const kv::Store& store = slot.server->store();
  for (; last >= std::max(core.first_index(), store.first_index());
       last = raft::previous_index(last)) {
    const auto in_memory = core.term_at(last), stored = store.term(last);
    if (in_memory && stored && *in_memory == *stored) break;
  }
  return last;
}

const storage::NodeStore* store_of_unstarted(const NodeSlot& slot) {
  if (!slot.server || slot.server->raft().built_in() != nullptr) return nullptr;
  const auto& store = static_cast<const storage::NodeStore&>(slot.server->store());
  return store.damage() ? &store : nullptr;
}

raft::ConfState Cluster::State::boot_configuration() const {
  if (stored_members) return *stored_members;
  raft::ConfState configuration;
  for (std::uint64_t i = 1; i <= config.nodes; ++i) configuration.voters.push_back({i});
  return configuration;
}

// Returns the node's position in `nodes`. That is id - 1, or less if the ids have gaps.
std::size_t Cluster::State::place(NodeId id) const {
  std::size_t at = std::min<std::size_t>(static_cast<std::size_t>(id.value), nodes.size());
  if (at > 0 && nodes[at - 1]->id == id) return at - 1;
  while (at > 0 && nodes[at - 1]->id >= id) --at;
  return at;
}

NodeSlot& Cluster::State::add_node(NodeId id) {
  auto slot = std::make_unique<NodeSlot>();
  slot->id = id;
  slot->observer = std::make_unique<NodeObserver>(*this, id);
  slot->mistakes = mistakes;
  const bool safe = options_of(id).power_safe_overwrite;
  slot->disk = storage::SimDisk(storage::DiskIdentity{config.seed, id.value, safe});
  if (!config.disk_directory.empty()) {
    slot->file = config.disk_directory + "/" + storage::NodeStore::file_name(id);
  }
  const auto at = nodes.begin() + static_cast<std::ptrdiff_t>(place(id));
  return **nodes.insert(at, std::move(slot));
}

Status Cluster::State::boot(NodeSlot& slot) {
  RAFT_TRY(start(slot, true));
  // The code below finishes the initial syncs without notifying the core. Skip it for a user's
  // program, which waits for that notification.
  if (config.program) return ok();
  slot.disk.complete_all();
  slot.syncs.clear();
  slot.kept_by_syncs.clear();
  ++slot.sync_stamp;
  return ok();
}

NodeId Cluster::State::lease_breaker(NodeId leader) const {
  for (const auto& slot : nodes) {
    const NodeOptions& other = options_of(slot->id);
    if (!other.check_quorum || other.election_tick < options_of(leader).election_tick)
      return slot->id;
  }
  return raft::kNoNode;
}

raft::Config Cluster::State::core_config(const NodeSlot& slot) const {
  const NodeOptions& options = options_of(slot.id);
  raft::Config core;
  core.id = slot.id;
  core.election_tick = options.election_tick;
  core.heartbeat_tick = options.heartbeat_tick;
  core.pre_vote = options.pre_vote;
  core.check_quorum = options.check_quorum;
  core.max_size_per_message = options.max_size_per_message;
  core.max_committed_size_per_ready =
      options.max_committed_size == 0 ? raft::kNoLimit : options.max_committed_size;
  core.max_inflight_messages = options.max_inflight;
  core.max_inflight_bytes = options.max_inflight_bytes;
  core.max_uncommitted_size = options.max_uncommitted_size;
  core.fast_backtracking = options.fast_backtracking;
  core.read_mode = options.read_mode;
  core.disable_proposal_forwarding = !options.proposal_forwarding;
  core.step_down_on_removal = options.step_down_on_removal;
  core.conf_change_validation = options.conf_change_validation;
  core.answer_old_terms = options.answer_old_terms;
  core.equal_timeouts = options.equal_timeouts;
  core.dialect = options.dialect;
  core.peer_checks_quorum = std::any_of(nodes.begin(), nodes.end(), [this](const auto& other) {
    return options_of(other->id).check_quorum;
  });
  core.peer_breaks_lease = lease_breaker(slot.id) != raft::kNoNode;
  core.log_was_validated = !was_unvalidated && validates_changes(config);
  core.mistakes = slot.mistakes;
  core.rng = rng_of(Stream::kCore, slot.id.value, slot.boots);
  follow_model(config.rules, core);
  return core;
}

std::uint64_t Cluster::State::least_session_limit() const {
  std::uint64_t least = least_earlier_session_limit;
  for (const NodeOptions& node : config.options) {
    if (node.session_limit > 0) least = std::min(least, node.session_limit);
  }
  return least;
}

kv::Server::Options Cluster::State::server_options(const NodeSlot& slot) const {
  const NodeOptions& options = options_of(slot.id);
  kv::ServerOptions server;
  server.log_gc_count = options.log_gc_count;
  server.log_gc_bytes = options.log_gc_bytes;
  server.session_limit = options.session_limit;
  server.least_session_limit = least_session_limit();
  server.snapshot = {options.snapshot_chunk, options.snapshot_window, options.snapshot_streams,
                     options.snapshot_rate};
  server.defers_apply = apply_latency_of(slot.id).millis > 0;
  return {core_config(slot), server, watchers != nullptr ? &watchers->of(slot.id) : nullptr};
}

// Starts the node on a new or an existing database. If the disk is unreadable, the node halts.
Status Cluster::State::start(NodeSlot& slot, bool fresh) {
  ++slot.boots;
  slot.content.reset();
  slot.paused = false;
  slot.halted.clear();
  slot.disk_faults_since_start = disk_faults(slot.disk);
  slot.damage_at_start = slot.damage;
  slot.events_of_start.clear();
  const std::uint64_t epochs_before = slot.disk.pending_epochs();
  const auto failed = [&](const Error& error) -> Status {
    // A drawn log may be one that the core refuses. The run then shows that.
    if (fresh && (config.boots.empty() || error.code != Code::kCorruption)) return error;
    halt(slot, error.message);
    if (!config.boots.empty()) look_at_disk(slot);
    return ok();
  };
  auto store = open_store(slot);
  if (!store) return failed(store.error());
  slot.durable = (*store)->last_index();
  kv::Server::MakeCore make_core;
  if (config.program) {
    make_core = [&](const raft::Config& core, const kv::Store& on,
                    raft::Observer* observer) -> Result<std::unique_ptr<kv::Core>> {
      return own::OwnCore::start(config.program, slot.told_votes,
                                 since::kOwnCoreHasDisk.in(config.rules), core, on, observer);
    };
  }
  auto server =
      kv::Server::open(server_options(slot), *std::move(store), slot.observer.get(), make_core);
  if (!server) return failed(server.error());
  slot.server.emplace(*std::move(server));
  if (config.program) {
    const kv::Store& on = slot.server->store();
    if (slot.pasts.empty() && on.applied().value == 0 && on.first_index().value == 1) {
      slot.pasts.push_back(std::make_shared<const kv::PastState>(kv::StateMachine(), raft::Index{},
                                                                 raft::Term{}, boot_configuration(),
                                                                 on.conf_version()));
    }
    for (const auto& past : slot.pasts) slot.server->remember_past(past);
  }
  slot.role_since = now;
  slot.last_role = slot.server->raft().role();
  slot.votes_arrived = {};
  remember_commit(slot);
  if (store_of_unstarted(slot) == nullptr)
    tell_node(fresh ? FactKind::kStart : FactKind::kRestart, slot);
  for (const raft::Event& event : std::exchange(slot.events_of_start, {})) {
    tell_core(slot.id, event);
  }
  // Opening the database may have written to the disk, for instance to recover from a crash.
  schedule_syncs(slot, epochs_before, {});
  start_ticking(slot);
  drain(slot);
  return ok();
}

// If a node cannot start, the new plain files go again. They would pass for sound databases later.
Status Cluster::State::boot_all() {
  std::vector<std::string> made;
  for (auto& slot : nodes) {
    const bool is_new = !slot->file.empty() && storage::NodeStore::file_size(slot->file) == 0;
    Status booted = boot(*slot);
    // If the node wrote nothing, the name may be the user's link to a drive that is not mounted.
    if (is_new && storage::NodeStore::file_size(slot->file) > 0) made.push_back(slot->file);
    if (!booted && !slot->file.empty())
      booted = Error{booted.error().code, slot->file + ": " + booted.error().message};
    if (booted) booted = check_members(*slot);
    if (!booted) {
      for (auto& started : nodes) started->server.reset();
      for (const std::string& file : made) storage::NodeStore::remove(file);
      return booted;
    }
    if (slot->server) learn_sequences(*slot->server);
  }
  return ok();
}

void Cluster::State::remember_commit(const NodeSlot& slot) {
  const kv::Core& core = slot.server->raft();
  committed.learn(slot, core.first_index(), std::min(core.commit(), core.last_index()));
}

Status Cluster::State::check_members(const NodeSlot& slot) const {
  if (!slot.server) return ok();
  RAFT_TRY_ASSIGN(const raft::InitialState stored, slot.server->store().initial_state());
  const raft::ConfState& members = stored.config;
  for (const auto* list :
       {&members.voters, &members.outgoing, &members.learners, &members.learners_next}) {
    for (const NodeId node : *list) {
      if (has_node(node)) continue;
      const std::string id = std::to_string(node.value);
      const std::string hint = slot.file.empty() ? "" : "; begin the scenario with: nodes " + id;
      return Error{Code::kCorruption, "the database of " + raft::node_name(slot.id) +
                                          " names a member " + raft::node_name(node) +
                                          ", which the cluster does not have" + hint};
    }
  }
  return ok();
}

void Cluster::State::start_ticking(NodeSlot& slot) {
  const std::uint64_t draw = rng_of(Stream::kTickPhase, slot.id.value, slot.boots).below(1000);
  const bool aligned = options_of(slot.id).aligned_ticks || options_of(slot.id).equal_timeouts;
  // Each node ticks at a random offset, unless the ticks are aligned.
  slot.tick_base = aligned ? Instant{now.millis / 1000 * 1000} : now + Duration{draw};
  slot.tick_count = 0;
  schedule_tick(slot);
}

// Schedules the node's first tick after `now`.
void Cluster::State::schedule_tick(NodeSlot& slot) {
  ++slot.tick_stamp;
  auto instant = [&](std::uint64_t k) {
    return slot.tick_base + Duration{k * 1000 * slot.clock.denominator / slot.clock.numerator};
  };
  while (instant(slot.tick_count) <= now) ++slot.tick_count;
  push(instant(slot.tick_count), Phase::kTick, slot.id.value, slot.tick_stamp);
}

void Cluster::State::tick(NodeSlot& slot) {
  slot.last_fact = 0;
  if (std::exchange(owes_apply_remark, false))
    tell_note(slot, {.kind = kv::NoteKind::kAppliesAtOnce}, 0);
  slot.server->tick();
  drain(slot);
  if (runs(slot)) maintain(slot);
  if (slot.server && slot.halted.empty()) schedule_tick(slot);
}

// Does a little of the server's cleanup on each tick, so that requests never wait for all of it.
void Cluster::State::maintain(NodeSlot& slot) {
  const std::uint64_t epochs = slot.disk.pending_epochs();
  const Result<bool> wrote = slot.server->maintain();
  if (!wrote) return disk_failed(slot, wrote.error().message);
  if (slot.disk.pending_epochs() != epochs) schedule_syncs(slot, epochs, {});
  flush(slot);
  send_snapshots(slot);
}

bool Cluster::State::stage_chunk(NodeSlot& slot) {
  const std::uint64_t epochs = slot.disk.pending_epochs();
  const Result<kv::Round> round = slot.server->stage_chunk();
  if (!round) {
    disk_failed(slot, round.error().message);
    return false;
  }
  if (!round->wrote) {
    schedule_syncs(slot, epochs, {});
    return true;
  }
  if (slot.trap && slot.trap->crash.nth == round->chunk &&
      spring(slot, CrashPoint::kSnapshotChunk)) {
    return false;
  }
  PendingSync write;
  write.round = round->number;
  write.cause = cause;
  write.caused_round = round->number;
  write.chunk = round->chunk;
  write.chunks = round->chunks;
  schedule_syncs(slot, epochs, write);
  return true;
}

// Runs the Ready loop until nothing is left to write, send or apply.
void Cluster::State::drain(NodeSlot& slot) {
  work_off(slot);
  flush(slot);
  if (!config.program) return;
  hand_over_late(slot);
  if (slot.server && slot.disk.pending_epochs() == 0) (void)slot.server->take_earlier_pasts();
}

// Syncs a real database file once for all writes of the Ready loop (group commit).
void Cluster::State::flush(NodeSlot& slot) {
  if (slot.file.empty() || !slot.server) return;
  auto& store = static_cast<storage::NodeStore&>(slot.server->store());
  if (Status flushed = store.flush(); !flushed && slot.halted.empty()) {
    halt(slot, flushed.error().message);
  }
}

void Cluster::State::work_off(NodeSlot& slot) {
  // If the disk was full, retry the failed writes once.
  bool again = slot.server && slot.server->disk_is_full();
  while (slot.server && slot.halted.empty()) {
    kv::Server& server = *slot.server;
    if (const char* reason = server.halted()) {
      // Report the last output of the user's program before the node halts.
      if (config.program) send_snapshots(slot);
      return halt(slot, reason, server.raft().halted() != nullptr);
    }
    if (config.program) {
      std::string why = server.raft().restart_due();
      if (!why.empty()) return begin_again(slot, std::move(why));
    }
    if (server.has_answers()) send_answers(slot);
    if (server.has_synced_messages()) send_synced(slot);
    if (!slot.halted.empty()) return;
    // No messages wait for the disk, so their causes are not needed.
    if (server.rounds_finished()) slot.round_causes.clear();
    if (config.program || server.has_news()) send_snapshots(slot);
    if (!slot.halted.empty()) return;
    if (server.has_chunk()) {
      if (!stage_chunk(slot)) return;
      continue;
    }
    if (!server.has_work() && !std::exchange(again, false)) return;

    std::uint64_t epochs = slot.disk.pending_epochs();
    Result<kv::Round> round = server.persist_ready();
    if (!round) return disk_failed(slot, round.error().message);
    const std::uint64_t caused_by = cause_at(slot);
    if (!server.rounds_finished() && !round->joined) slot.round_causes[round->number] = caused_by;
    if (round->wrote && spring(slot, CrashPoint::kBeforeSync)) return;
    if (round->installed && spring(slot, CrashPoint::kMidApply)) return;
    if (round->wrote) {
      PendingSync write;
      write.round = round->number;
      write.first = round->first;
      write.last = round->last;
      write.cause = caused_by;
      write.caused_round = round->number;
      write.installed = round->installed;
      if (round->last.value > 0) write.entries = entries_of(slot, round->first, round->last);
      const auto& store = static_cast<const storage::NodeStore&>(server.store());
      write.hard_state = {server.raft().term(), server.raft().vote(), store.hard_state().commit};
      if (config.program || slot.mistakes.has(raft::Mistake::kVoteNotStored)) {
        // Such a core may report a newer term or vote than the disk holds, so read the disk.
        if (const auto stored = server.store().initial_state()) {
          write.hard_state = stored->hard_state;
        }
      }
      write.applied = config.is_figure_2() ? store.applied() : server.applied();
      if (round->installed) {
        tell_note(slot, {.kind = kv::NoteKind::kPlacedSnapshot, .entry = round->installed->index},
                  caused_by);
      }
      schedule_syncs(slot, epochs, write);
    } else if (server.disk_is_full()) {
      // The write failed on a full disk, but its rollback still needs syncs.
      schedule_syncs(slot, epochs, {});
    }
    for (raft::Message& message : round->messages) {
      send(flight_of(slot.id, std::move(message), cause_at(slot)));
    }
    show_asks(slot, round->number);
    track_batches(slot, *round);

    epochs = slot.disk.pending_epochs();
    Result<std::optional<kv::Applied>> applied = server.apply_committed();
    if (!applied) return disk_failed(slot, applied.error().message);
    if (*applied && spring(slot, CrashPoint::kMidApply)) return;
    if (*applied) {
      Fact fact;
      fact.kind = FactKind::kApply;
      fact.node = slot.id;
      fact.cause = cause_at(slot);
      fact.core.index = (*applied)->first;
      fact.core.other_index = (*applied)->last;
      const raft::Index compacted = (*applied)->compacted;
      fact.entries = std::move((*applied)->entries);
      const std::uint64_t applying = tell(fact);
      if (compacted.value > 0) {
        cause = applying;
        tell_node(FactKind::kNote, slot, {},
                  kv::Note{.kind = kv::NoteKind::kCompacted, .entry = compacted});
      }
    }
    if (slot.disk.pending_epochs() != epochs) schedule_syncs(slot, epochs, {});
  }
}

// Schedules the syncs that a transaction has just requested. They finish in order, after all older
// syncs. The disk's latency is divided evenly among the new syncs.
void Cluster::State::schedule_syncs(NodeSlot& slot, std::uint64_t epochs_before,
                                    PendingSync write) {
  // A real file is synced when drain() ends, but the node still waits for the simulated latency.
  const bool on_file = !slot.file.empty() && write.round != 0;
  const std::uint64_t k = on_file ? 1 : slot.disk.pending_epochs() - epochs_before;
  const Duration latency = options_of(slot.id).sync_latency;
  const auto kept = kept_by(write);
  if (kept) slot.durable = std::min(slot.durable, *kept);
  if (k == 0) {
    // The write changed nothing on the disk, so it is durable together with the write before it.
    if (write.round != 0 && slot.syncs.empty()) return log_durable(slot, write);
    if (write.round != 0) slot.syncs.back().round = write.round;
    return;
  }
  if (kept) {
    auto& lowest = slot.kept_by_syncs;
    while (!lowest.empty() && lowest.back().second >= *kept) lowest.pop_back();
    lowest.emplace_back(slot.syncs_done + slot.syncs.size() + k - 1, *kept);
  }
  for (std::uint64_t j = 1; j <= k; ++j) {
    slot.syncs.push_back(j == k ? write : PendingSync{});
    const Instant due = std::max(slot.last_sync_due, now + Duration{latency.millis * j / k});
    slot.last_sync_due = due;
    push(due, Phase::kSync, slot.id.value, slot.sync_stamp);
  }
}

void Cluster::State::sync_done(NodeSlot& slot) {
  RAFT_ASSERT(!slot.syncs.empty());
  const PendingSync done = std::move(slot.syncs.front());
  slot.syncs.pop_front();
  const std::uint64_t number = slot.syncs_done++;
  auto& lowest = slot.kept_by_syncs;
  if (!lowest.empty() && lowest.front().first == number) lowest.pop_front();
  if (slot.disk.pending_epochs() > 0) slot.disk.complete_epoch();
  if (done.round == 0) return;
  if (spring(slot, CrashPoint::kAfterSync)) return;
  if (slot.paused) {
    // The disk keeps working during a pause. The node learns of the write when it resumes.
    slot.waiting.push_back({0, done});
    return;
  }
  log_durable(slot, done);
  drain(slot);
}

bool Cluster::State::end_oldest_write(NodeSlot& slot) {
  const auto waits = std::find_if(slot.syncs.begin(), slot.syncs.end(),
                                  [](const PendingSync& write) { return write.round != 0; });
  if (waits == slot.syncs.end()) return false;
  for (auto left = std::distance(slot.syncs.begin(), waits) + 1; left > 0 && runs(slot); --left) {
    // The queue has one item for each pending sync, in the same order.
    queue.drop_earliest([&slot](const QueueItem& item) {
      return item.phase == Phase::kSync && item.subject == slot.id.value &&
             item.stamp == slot.sync_stamp;
    });
    sync_done(slot);
  }
  return true;
}

void Cluster::State::log_durable(NodeSlot& slot, const PendingSync& write,
                                 std::span<const Waiting> later) {
  cause = write.cause;
  slot.last_fact = 0;
  // A halted node's disk finishes the write, but its server must not act on that.
  const bool server_learns =
      slot.halted.empty() || !since::kHaltedNodeIgnoresItsDisk.in(config.rules);
  if (write.chunk > 0) {
    tell_node(
        FactKind::kNote, slot, {},
        kv::Note{.kind = kv::NoteKind::kStoredChunk, .chunk = write.chunk, .chunks = write.chunks});
    if (server_learns) slot.server->log_durable(write.round);
    return;
  }
  if (write.installed) slot.durable = write.installed->index;
  if (write.last.value > 0) slot.durable = write.last;
  if ((write.last.value > 0 || write.installed) && !slot.kept_by_syncs.empty()) {
    slot.durable = std::min(slot.durable, slot.kept_by_syncs.front().second);
  }
  Fact fact;
  fact.kind = FactKind::kDurable;
  fact.node = slot.id;
  fact.cause = write.cause;
  fact.core.index = stored_through(slot);
  // A later write that also finished during the pause may have replaced these entries in memory.
  for (const Waiting& item : later) {
    if (const auto kept = kept_by(item.write)) fact.core.index = std::min(fact.core.index, *kept);
  }
  fact.entries = write.entries;
  fact.durable_term = write.hard_state.term;
  fact.durable_vote = write.hard_state.vote;
  fact.durable_commit = write.hard_state.commit;
  fact.durable_applied = write.applied;
  // This kind tells the narration that the write has stored only the term and the vote.
  if (write.last.value == 0 && !write.installed) fact.core.kind = raft::EventKind::kDurable;
  cause = tell(fact);
  // Later Ready rounds that share this write (see schedule_syncs) keep their own causes.
  auto& causes = slot.round_causes;
  causes.erase(causes.begin(), causes.lower_bound(write.caused_round));
  causes[write.caused_round] = cause;
  if (server_learns) slot.server->log_durable(write.round);
}

Status Cluster::State::arm_trap(NodeSlot& slot, const Crash& command) {
  if (command.at == CrashPoint::kIo) {
    if (command.nth == 0) return words::invalid(words::phrase("at=io:N counts from 1"));
    if (!slot.file.empty()) return on_plain_file(slot);
    storage::DiskFaults faults = slot.disk.faults();
    faults.power_off_at_call = slot.disk.mutating_calls() + command.nth;
    slot.disk.set_faults(faults);
  }
  slot.trap = ArmedTrap{command, now + kTrapPatience};
  return ok();
}

bool Cluster::State::spring(NodeSlot& slot, CrashPoint moment) {
  if (!slot.trap || slot.trap->crash.at != moment || now > slot.trap->deadline) return false;
  crash(slot, slot.trap->crash.lose);
  return true;
}

void Cluster::State::disk_failed(NodeSlot& slot, const std::string& reason) {
  if (slot.disk.powered_off() && spring(slot, CrashPoint::kIo)) return;
  halt(slot, reason);
}

// Stops the node and reports the reason. The disk still finishes its pending writes. `by_core` is
// true if the core failed, and not the server or the store.
void Cluster::State::halt(NodeSlot& slot, const std::string& reason, bool by_core) {
  slot.halted = reason.empty() ? "it cannot go on" : reason;
  forget_asks(slot.id);
  ++slot.tick_stamp;
  slot.batches.clear();
  ++slot.apply_stamp;
  // The user's program sees the disk only when it starts, and never sees a disk error.
  tell_node(FactKind::kHalt, slot, slot.halted,
            by_core && config.program ? slot.damage_at_start : fault_behind_halt(slot, by_core));
}

void Cluster::State::begin_again(NodeSlot& slot, std::string why) {
  tell_node(FactKind::kNote, slot, {},
            kv::Note{.kind = kv::NoteKind::kNotRepeated, .why = std::move(why)});
  crash(slot, Lose::kUnsynced);
  // This fails only if the disk is unreadable, and then the node halts.
  (void)start(slot, false);
}

// Ends the node's process, which loses all state in memory.
void Cluster::State::stop(NodeSlot& slot) {
  if (slot.server) {
    slot.told_votes = slot.server->raft().told_votes();
    slot.pasts = slot.server->take_earlier_pasts();
    if (!since::kOwnCoreKeepsItsPast.in(config.rules)) slot.pasts.clear();
    if (slot.server->past()) slot.pasts.push_back(slot.server->past());
    slot.server->raft().ended();
  }
  slot.server.reset();
  forget_asks(slot.id);
  slot.paused = false;
  slot.halted.clear();
  slot.syncs.clear();
  slot.kept_by_syncs.clear();
  slot.round_causes.clear();
  slot.last_sync_due = {};
  // The open attempts may still take effect, so late copies of them must be dropped, not refused.
  // Model version 5 serves copies that arrive after a crash.
  if (since::kCopiesOfRequestsAreDropped.in(config.rules)) {
    for (const auto& [ticket, open] : slot.tickets) {
      slot.over.emplace(open.request, open.attempt);
    }
  }
  for (const auto& [ticket, open] : slot.tickets)
    note_passage(open.request, open.attempt, Passage::kForgotten);
  slot.tickets.clear();
  slot.open_tries.clear();
  slot.last_answers = {};
  slot.unanswered.reset();
  slot.last_fact = 0;
  ++slot.tick_stamp;
  ++slot.sync_stamp;
  slot.batches.clear();
  ++slot.apply_stamp;
  const auto waiting = std::exchange(slot.waiting, {});
  for (const Waiting& item : waiting) {
    if (messages.contains(item.message)) lose(take(item.message), Loss::kReceiverCrashed);
  }
}

void Cluster::State::crash(NodeSlot& slot, Lose what) {
  ++slot.crashes;
  slot.trap.reset();
  storage::DiskFaults faults = slot.disk.faults();
  faults.power_off_at_call.reset();
  slot.disk.set_faults(faults);
  if (what == Lose::kDisk) {
    slot.damage = slot.lasting_damage = DiskLost{};
    tell_node(FactKind::kCrash, slot, "its disk is lost", DiskLost{});
  } else {
    tell_node(FactKind::kCrash, slot);
  }
  stop(slot);
  const storage::Lose lost = what == Lose::kUnsynced  ? storage::Lose::kUnsynced
                             : what == Lose::kNothing ? storage::Lose::kNothing
                                                      : storage::Lose::kDisk;
  if (!slot.file.empty() && what == Lose::kDisk) storage::NodeStore::remove(slot.file);
  slot.disk.crash(rng_of(Stream::kCrash, slot.id.value, slot.crashes), lost);
  if (since::kRotStaysRotten.in(config.rules)) storage::forget_undone_rot(slot.disk);
  look_at_disk(slot);
}

}  // namespace sim
