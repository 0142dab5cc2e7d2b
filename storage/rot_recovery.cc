#include "storage/rot_recovery.h"

#include <cstddef>
#include <cstdint>
#include <string>

#include "storage/rot.h"
#include "storage/schema.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {
namespace {

// REQUIRES: a DiskGuard.
Result<Connection> connect_and_recover() {
  if (!register_sim_vfs()) return Error{Code::kIo, "sqlite could not be initialised"};
  RAFT_TRY_ASSIGN(Connection connection, Connection::open(kRotFile, kSimVfsName, false));
  RAFT_TRY(connection.execute("PRAGMA schema_version"));
  return connection;
}

// These three count the copies of a row that do not match their checksum. Only the vote has two.
Result<std::size_t> rotten_entries(Connection& connection, std::uint64_t index) {
  // An entry's checksum continues that of the entry before it, which may be compacted.
  RAFT_TRY_ASSIGN(
      Statement row,
      connection.prepare("SELECT term, type, data, checksum, coalesce("
                         "(SELECT truncated_checksum FROM meta WHERE truncated_index = ?1 - 1), "
                         "(SELECT checksum FROM log WHERE idx = ?1 - 1)) FROM log WHERE idx = ?1"));
  RAFT_TRY_ASSIGN(const bool exists, row.bind(1, index).step());
  if (!exists) return std::size_t{0};
  const raft::Entry entry{
      {row.number(0)}, {index}, static_cast<raft::EntryType>(row.number(1)), row.bytes(2)};
  return std::size_t{row.number(3) != checksum(static_cast<std::uint32_t>(row.number(4)), entry)};
}

Result<std::size_t> rotten_votes(Connection& connection) {
  RAFT_TRY_ASSIGN(Statement rows, connection.prepare("SELECT * FROM hard_state"));
  for (std::size_t rotten = 0;;) {
    RAFT_TRY_ASSIGN(const bool more, rows.step());
    if (!more) return rotten;
    const StoredHardState stored{{{rows.number(1)}, {rows.number(2)}, {rows.number(3)}},
                                 {rows.number(4)},
                                 {rows.number(5)},
                                 static_cast<std::uint32_t>(rows.number(6))};
    if (rows.number(7) != checksum(rows.number(0), stored)) ++rotten;
  }
}

Result<std::size_t> rotten_keys(Connection& connection, const std::string& key) {
  RAFT_TRY_ASSIGN(Statement row,
                  connection.prepare("SELECT value, idx, checksum FROM kv WHERE key = ?1"));
  RAFT_TRY_ASSIGN(const bool exists, row.bind_blob(1, key).step());
  if (!exists) return std::size_t{0};
  return std::size_t{row.number(2) != checksum(key, kv::Row{row.bytes(0), {row.number(1)}})};
}

}  // namespace

SimDisk recovered(const SimDisk& crashed, const raft::MistakeSet& mistakes) {
  SimDisk disk = crashed;
  disk.set_faults({});
  {
    const DiskGuard guard(disk);
    (void)connect_and_recover();  // the node's next start reports a database that is lost
  }
  disk.complete_all();
  // SQLite does not sync the removal of the journal, so the next crash could bring it back.
  if (!mistakes.has(raft::Mistake::kRecoveryIsNotSynced)) disk.sync_all();
  disk.set_faults(crashed.faults());
  return disk;
}

void forget_undone_rot(SimDisk& crashed) {
  if (crashed.rots().empty()) return;
  SimDisk copy = crashed;
  copy.set_faults({});
  const DiskGuard guard(copy);
  Result<Connection> connection = connect_and_recover();
  if (!connection) return;
  for (const Rot& rot : copy.rots()) {
    const Result<std::size_t> rotten =
        rot.kind == RotKind::kLog    ? rotten_entries(*connection, rot.index)
        : rot.kind == RotKind::kVote ? rotten_votes(*connection)
                                     : rotten_keys(*connection, rot.key);
    if (rotten) crashed.limit_rot(rot, *rotten);
  }
}

}  // namespace storage
