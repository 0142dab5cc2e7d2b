// The bytes that the user's program stores for itself (docs/protocol.md).
#include "storage/node_database.h"
#include "storage/schema.h"

namespace storage {
namespace {

Result<bool> has_core_disk(Connection& connection) {
  RAFT_TRY_ASSIGN(const std::uint64_t version, connection.query_number("PRAGMA user_version"));
  return version == kSchemaVersion;
}

}  // namespace

Result<std::string> NodeStore::load_core_disk() const {
  const DiskGuard guard(disk_);
  RAFT_TRY_ASSIGN(Database * database, this->database());
  RAFT_TRY_ASSIGN(const bool stored, has_core_disk(database->connection));
  if (!stored) return std::string();
  RAFT_TRY_ASSIGN(Statement row, database->connection.prepare(
                                     "SELECT checksum, data FROM core_disk WHERE id = 1"));
  RAFT_TRY_ASSIGN(const bool found, row.step());
  if (!found) return corrupt(kCoreDiskTable.name, "row 1 is missing");
  std::string bytes = row.bytes(1);
  if (row.number(0) != core_disk_checksum(bytes)) return bad_checksum(kCoreDiskTable.name, "1");
  return bytes;
}

// The first write adds the table, in the same transaction.
Status NodeStore::write_core_disk(Database& database, std::string_view bytes) {
  Connection& connection = database.connection;
  RAFT_TRY_ASSIGN(const bool stored, has_core_disk(connection));
  if (!stored) {
    const std::string upgrade =
        std::string(kCoreDiskTable.sql) + "; PRAGMA user_version=" + std::to_string(kSchemaVersion);
    RAFT_TRY(connection.execute(upgrade.c_str()));
  }
  RAFT_TRY_ASSIGN(Statement put, connection.prepare("REPLACE INTO core_disk VALUES(1, ?1, ?2)"));
  return put.bind(1, core_disk_checksum(bytes)).bind_blob(2, bytes).run();
}

}  // namespace storage
