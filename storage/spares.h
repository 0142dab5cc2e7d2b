// Connections that no store uses any more. A campaign opens thousands of databases that all have
// the same schema, and parsing it and the statements anew took a seventh of its time. Internal to
// storage.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "storage/node_database.h"

namespace storage {

// A spare connection must make the same disk calls and report the same errors as a new one. So it
// keeps no page, and serves only a disk whose reads cannot fail and that needs no recovery.
class NodeStore::Spares {
 public:
  // Connections with different settings have different uses. A store's is its journal mode.
  enum class Use : char { kFrozenState = 'f' };
  static Use use_of(JournalMode mode) { return static_cast<Use>(mode); }

  // Returns all that a connection to this disk learns for good: its settings, the file's header and
  // the schema. Returns nothing if the disk needs a new connection.
  static std::string kind_of(const SimDisk& disk, Use use);
  // Takes `database` away if it can serve again.
  static void keep(std::unique_ptr<Database>& database, const SimDisk& disk);
  // Returns a connection to the disk's database, or null.
  static std::unique_ptr<Database> take(SimDisk& disk, Use use);

 private:
  static std::vector<std::unique_ptr<Database>>& all();
};

}  // namespace storage
