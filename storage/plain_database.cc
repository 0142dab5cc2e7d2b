#include "storage/plain_database.h"

#include <filesystem>

#include "raft/quorum.h"
#include "storage/database_check.h"
#include "storage/database_locks.h"
#include "storage/node_store.h"
#include "storage/plain_update.h"
#include "storage/schema.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {
namespace {

constexpr int kTries = 25;
constexpr unsigned kRetryPauseMillis = 20;

}  // namespace

Result<DatabaseLook> DatabaseLook::look(const std::string& file) {
  DatabaseLook looking(open_file_to_lock(file));
  if (looking.file_ < 0) return looking;
  for (int tries = 0; tries < kTries; ++tries) {
    // As in SQLite, a writer that holds the pending byte keeps new readers out.
    const bool open = lock_for_reading(looking.file_, kPendingByte);
    const bool shared = open && lock_for_reading(looking.file_, kSharedBytes);
    if (open) unlock(looking.file_, kPendingByte);
    if (shared) return looking;
    wait_for_lock(kRetryPauseMillis);
  }
  return Error{Code::kUnavailable,
               file + ": another program has locked it; close the database there and try again"};
}

DatabaseLook::~DatabaseLook() {
  if (file_ >= 0) close_locked(file_);
}

bool DatabaseLook::nobody_writes() const {
  return file_ < 0 || !is_locked_by_writer(file_, kReservedByte);
}

Result<std::string> rolled_back(std::string_view database, std::string_view journal) {
  if (!register_sim_vfs()) return Error{Code::kIo, "sqlite could not be initialised"};
  SimDisk disk;
  disk.put_file(NodeStore::kFileName, database);
  disk.put_file(NodeStore::kJournalName, journal);
  // A journal may claim that the file had any size.
  DiskFaults small;
  small.capacity_bytes = kMaxDatabaseBytes + journal.size();
  disk.set_faults(small);
  const DiskGuard guard(disk);
  RAFT_TRY_ASSIGN(Connection connection,
                  Connection::open(NodeStore::kFileName, kSimVfsName, false));
  // The first read makes SQLite roll the journal back.
  RAFT_TRY(connection.query_number("SELECT count(*) FROM sqlite_schema"));
  return disk.contents(NodeStore::kFileName).value_or("");
}

void NewestMembers::add(std::uint64_t conf_version, const raft::ConfState& config) {
  if (conf_version <= conf_version_) return;
  conf_version_ = conf_version;
  members_ = raft::ConfState{raft::voter_ids(config), {}, config.learners, {}, false};
}

std::optional<raft::ConfState> members_in(const std::string& folder, std::uint64_t nodes_most) {
  if (!register_sim_vfs()) return std::nullopt;
  const DiskGuard plain(nullptr);
  NewestMembers newest;
  for (std::uint64_t node = 1; node <= nodes_most; ++node) {
    const std::string file =
        (std::filesystem::path(folder) / NodeStore::file_name({node})).string();
    std::error_code error;
    if (!std::filesystem::exists(file, error)) continue;
    auto connection = Connection::open(file, kSystemVfsName, false);
    if (!connection) continue;
    connection->wait_for_others(file);
    auto rows = connection->prepare("SELECT conf_version, config FROM meta ORDER BY copy");
    if (!rows) continue;
    for (auto row = rows->step(); row && *row; row = rows->step()) {
      if (const auto config = decode_config(rows->bytes(1))) newest.add(rows->number(0), *config);
    }
  }
  return newest.members();
}

}  // namespace storage
