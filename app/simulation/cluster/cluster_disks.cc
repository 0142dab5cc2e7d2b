// Manages the nodes' disks, which are either simulated disks with faults or real files.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"
#include "storage/rot_recovery.h"

namespace sim {

using words::phrase;

namespace {

// False for a fault that the node must survive: a full disk, and rot in its log or in one copy of
// its vote. A node with the user's program cannot repair its log.
bool can_halt(const NodeSlot& slot, const DiskFault& fault, bool has_program) {
  const auto rots = [&slot](storage::RotKind kind) {
    return std::count_if(slot.disk.rots().begin(), slot.disk.rots().end(),
                         [kind](const storage::Rot& rot) { return rot.kind == kind; });
  };
  if (fault.kind == DiskFaultKind::kRotLog) return has_program;
  if (fault.kind == DiskFaultKind::kRotVote) return rots(storage::RotKind::kVote) > 1;
  if (fault.kind == DiskFaultKind::kRotKv) {
    // A snapshot is read from an earlier state, which keeps the rot after the row is rewritten.
    const bool in_snapshot = slot.server && !slot.server->snapshots().damage().empty();
    return in_snapshot || rots(storage::RotKind::kKv) > 0;
  }
  // A node that has lost its disk needs room for a new database.
  const bool full = fault.kind == DiskFaultKind::kFull || fault.kind == DiskFaultKind::kFullAt;
  return !full || !slot.server;
}

}  // namespace

// Opens the node's database, or creates a new one. A node that lost its disk gets an empty database
// and keeps its id.
Result<std::unique_ptr<storage::NodeStore>> Cluster::State::open_store(NodeSlot& slot) {
  using storage::NodeStore;
  const bool on_file = !slot.file.empty();
  NodeStore::Options options;
  options.rot_truncates = slot.mistakes.has(raft::Mistake::kRotTruncates);
  options.mistakes = with_bugs_of(config.rules);
  options.dialect = config.dialect();
  if (watchers != nullptr && watchers->watches_sql()) options.watcher = &watchers->of(slot.id);
  auto store = on_file ? NodeStore::open(slot.file, options) : NodeStore::open(slot.disk, options);
  if (!store && store.error().code == Code::kNotFound) {
    options.rot_truncates = false;
    store = on_file ? NodeStore::create(slot.file, boot_configuration(), options)
                    : NodeStore::create(slot.disk, boot_configuration(), options);
  }
  if (store && on_file) (*store)->hold_commits();
  return store;
}

Status Cluster::State::write_drawn_database(NodeSlot& slot) const {
  const Boot boot = boot_of(config.boots, slot.id);
  kv::LogWrite write{raft::HardState{boot.term.value_or(raft::Term{}),
                                     vote_at_boot(config.boots, slot.id), boot.commit},
                     {},
                     {}};
  for (const raft::Term term : boot.log) {
    const raft::Index index{write.entries.size() + 1};
    DrawnPut put = drawn_put(index, term);
    const kv::Command command{kv::Op::kPut, std::move(put.key), std::move(put.value)};
    write.entries.push_back(std::make_shared<const raft::Entry>(
        raft::Entry{term, index, raft::EntryType::kNormal, kv::encode(command)}));
  }
  RAFT_TRY_ASSIGN(const auto store, storage::NodeStore::create(slot.disk, boot_configuration(),
                                                               {.dialect = config.dialect()}));
  RAFT_TRY(store->write_log(write));
  slot.disk.complete_all();
  return ok();
}

void Cluster::State::learn_sequences(const kv::Server& server) {
  const auto learn = [this](std::uint64_t client, std::uint64_t sequence) {
    std::uint64_t& known = stored_sequences[client];
    known = std::max(known, sequence);
  };
  for (const auto& [client, session] : server.sessions()) learn(client, session.sequence);
  const auto learn_from = [&](const std::string& data) {
    const auto command = kv::decode(data);
    if (command && command->client != 0) learn(command->client, command->sequence);
  };
  const kv::Core& core = server.raft();
  for (raft::Index i = core.first_index(); i <= core.last_index(); i = raft::next_index(i)) {
    const raft::EntryPtr entry = core.entry(i);
    if (!entry->data.empty() && entry->type == raft::EntryType::kNormal) learn_from(entry->data);
  }
  if (!since::kClientsAvoidHiddenEntries.in(config.rules)) return;
  // Rows that cannot be read now cannot be read after a repair either.
  const auto hidden = static_cast<const storage::NodeStore&>(server.store()).data_past_damage();
  if (hidden) std::for_each(hidden->begin(), hidden->end(), learn_from);
}

Error Cluster::State::on_plain_file(const NodeSlot& slot) {
  return words::invalid(
      phrase("the database of {1} is the plain file {2}; faults need a simulated disk",
             raft::node_name(slot.id), slot.file));
}

Status Cluster::State::set_disk_fault(NodeSlot& slot, const DiskFault& command) {
  if (!slot.file.empty()) return on_plain_file(slot);
  storage::DiskFaults faults = slot.disk.faults();
  const storage::FailCalls calls{command.after, command.always ? storage::FailCalls::kForGood : 1};
  std::string told;  // the text to report, if the fault breaks Raft's assumptions
  const auto rot = [&](storage::Rot what, const std::string& row) -> Status {
    // Flipping the same bit again would heal the row.
    const auto before = std::count(slot.disk.rots().begin(), slot.disk.rots().end(), what);
    const bool stays = since::kRotStaysRotten.in(config.rules);
    const bool rotten = stays && before >= (what.kind == storage::RotKind::kVote ? 2 : 1);
    // Recovery from a crash could undo the rot, or bring its row back. So recovery comes first.
    const bool crashed = !slot.server && slot.halted.empty();
    const raft::MistakeSet bugs = with_bugs_of(config.rules);
    storage::SimDisk disk = stays && crashed ? storage::recovered(slot.disk, bugs) : slot.disk;
    if (!rotten && !disk.rot(what, stays, bugs)) {
      return words::error_of(Code::kNotFound,
                             phrase("the disk of {1} holds no {2}", raft::node_name(slot.id), row));
    }
    slot.disk = std::move(disk);
    told = "rot " + row;
    return ok();
  };
  switch (command.kind) {
    case DiskFaultKind::kFull:
      faults.capacity_bytes = slot.disk.bytes_used();
      break;
    case DiskFaultKind::kFullAt:
      faults.capacity_bytes = command.bytes;
      break;
    case DiskFaultKind::kWriteError:
      faults.writes = calls;
      break;
    case DiskFaultKind::kSyncError:
      faults.syncs = calls;
      break;
    case DiskFaultKind::kReadError:
      faults.reads = calls;
      break;
    case DiskFaultKind::kMisdirect:
      faults.misdirects = calls;
      told = "misdirect";
      break;
    case DiskFaultKind::kLie:
      faults.lie = true;
      told = "lie";
      break;
    case DiskFaultKind::kRotLog:
      RAFT_TRY(
          rot({storage::RotKind::kLog, command.index, {}}, "log " + std::to_string(command.index)));
      break;
    case DiskFaultKind::kRotVote:
      RAFT_TRY(rot({storage::RotKind::kVote, 0, {}}, "vote"));
      break;
    case DiskFaultKind::kRotKv:
      RAFT_TRY(rot({storage::RotKind::kKv, 0, command.key}, "kv " + command.key));
      break;
    case DiskFaultKind::kOk:
      faults = {};
      faults.power_off_at_call = slot.disk.faults().power_off_at_call;  // keep `crash at=io`
      break;
  }
  slot.disk.set_faults(faults);
  if (command.kind != DiskFaultKind::kOk) slot.disk_faults_since_start.push_back(command);
  if (!told.empty() && (config.program || can_halt(slot, command, false))) slot.damage = command;
  if (command.kind == DiskFaultKind::kLie || command.kind == DiskFaultKind::kMisdirect)
    slot.lasting_damage = command;
  if (!told.empty()) tell_node(FactKind::kCommand, slot, std::move(told), command);
  if (slot.content) look_at_disk(slot);
  // Retry the writes that waited for disk space.
  if (runs(slot)) drain(slot);
  return ok();
}

Detail Cluster::State::fault_behind_halt(const NodeSlot& slot, bool by_core) const {
  const bool has_program = config.program != nullptr;
  // `crash at=io` still cuts the disk's power after its trap has expired or was replaced.
  if (slot.disk.powered_off()) return DiskFault{slot.id, DiskFaultKind::kWriteError};
  for (const DiskFault& fault : slot.disk_faults_since_start) {
    // The core reads from the disk, but only the server writes to it.
    if ((!by_core || fault.kind == DiskFaultKind::kReadError) && can_halt(slot, fault, has_program))
      return fault;
  }
  // Rot ends when its row is rewritten. But a crash may lose that write, so a start can meet it.
  const auto* damage = std::get_if<DiskFault>(&slot.damage);
  const bool ended = damage != nullptr && slot.server && !can_halt(slot, *damage, has_program);
  return ended ? slot.lasting_damage : slot.damage;
}

// Reads the disk of a node that is down. It uses a copy, because recovery writes to the disk.
void Cluster::State::look_at_disk(NodeSlot& slot) {
  slot.content.emplace();
  DiskContent& content = *slot.content;
  content.config = boot_configuration();
  storage::SimDisk copy = slot.disk;
  copy.set_faults({});  // faults apply to the node's next start, not to this read
  auto store = slot.file.empty() ? storage::NodeStore::open(copy, {})
                                 : storage::NodeStore::open(slot.file, {});
  if (!store && store.error().code == Code::kNotFound) return;  // the disk was lost
  if (!store) {
    content.problem = store.error().message;
    return;
  }
  if (auto state = (*store)->initial_state()) {
    content.hard_state = state->hard_state;
    content.config = state->config;
  }
  if ((*store)->damage()) content.problem = (*store)->damage()->text;
  content.applied = (*store)->applied();
  content.log = (*store)->log();
  content.truncated_term = (*store)->truncated_term();
  if (auto rows = (*store)->load_rows()) content.rows = *std::move(rows);
  if (auto sessions = (*store)->load_sessions()) content.sessions = sessions->size();
  slot.durable = content.log.last_index();
}

}  // namespace sim
