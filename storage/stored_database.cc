#include "storage/stored_database.h"

#include "storage/node_store.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {

Result<CowFile> stored_database(const SimDisk& disk) {
  SimDisk image = disk.read_image();
  if (!image.exists(NodeStore::kFileName)) return Error{Code::kNotFound, "there is no database"};
  const CowFile* journal = image.file(NodeStore::kJournalName);
  if (journal != nullptr && journal->chunk(0).front() != 0) {
    const DiskGuard guard(image);
    RAFT_TRY_ASSIGN(Connection connection,
                    Connection::open(NodeStore::kFileName, kSimVfsName, false));
    // The first read makes SQLite roll the journal back.
    RAFT_TRY(connection.query_number("PRAGMA user_version"));
  }
  return *image.file(NodeStore::kFileName);
}

Result<CowFile> unused_database(const raft::ConfState& members) {
  SimDisk disk;
  RAFT_TRY(NodeStore::create(disk, members, {}));
  return *disk.file(NodeStore::kFileName);
}

}  // namespace storage
