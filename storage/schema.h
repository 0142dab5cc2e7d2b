// What a node's database consists of, and the checksums and texts in its columns. Internal to
// storage; docs/storage.md describes it column by column. Change the tables only together with
// kSchemaVersion and that document.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/store.h"
#include "raft/config.h"
#include "raft/message.h"
#include "raft/result.h"

namespace storage {

inline constexpr std::uint64_t kApplicationId = 0x52414654;  // "RAFT"
// A new database has kPlainSchemaVersion. It gets kSchemaVersion, which adds kCoreDiskTable, when
// the user's program first stores bytes of its own.
inline constexpr std::uint64_t kPlainSchemaVersion = 2;
inline constexpr std::uint64_t kSchemaVersion = 3;
// A database of raft::Dialect::kFigure2 has the tables of kPlainSchemaVersion. But `kv` and
// `sessions` hold the last snapshot, and its commit index is 0.
inline constexpr std::uint64_t kFigure2SchemaVersion = 4;
// Reads the version in the header of a database's file. nullopt: it is none of ours.
std::optional<raft::Dialect> dialect_of_database(std::string_view bytes);

struct Table {
  const char* name;
  const char* sql;  // exactly as sqlite_schema keeps it
};
inline constexpr Table kCoreDiskTable{"core_disk",
                                      "CREATE TABLE core_disk(id INTEGER PRIMARY KEY, checksum "
                                      "INTEGER NOT NULL, data BLOB NOT NULL) STRICT"};
// Returns the tables of a version, ordered by name.
std::vector<Table> tables(std::uint64_t version = kPlainSchemaVersion);
// Errors: kVersion, with a text that can follow the name of a file.
Status check_version(std::uint64_t version);

// Row of the table hard_state: what must be durable before a member answers, and where its log
// ends. The end is there so that rows lost by rot are not taken for rows never written.
struct StoredHardState {
  raft::HardState hard_state;
  raft::Index last_index;
  raft::Term last_term;
  std::uint32_t last_checksum = 0;  // of the last log row, or of the truncated prefix
  bool operator==(const StoredHardState&) const = default;
};

// Row of the table meta.
struct StoredMeta {
  raft::Index truncated_index;  // the log starts after this entry
  raft::Term truncated_term;
  std::uint32_t truncated_checksum = 0;  // that entry's checksum; the next one continues it
  raft::Index applied;
  raft::Term applied_term;
  // The sum of the checksums of all rows of kv and sessions. It reveals a lost row.
  std::uint64_t content_sum = 0;
  std::uint64_t conf_version = 1;
  raft::ConfState config;
  bool operator==(const StoredMeta&) const = default;
};

std::uint32_t checksum(std::uint64_t copy, const StoredHardState& row);
std::uint32_t checksum(std::uint64_t copy, const StoredMeta& row);
// Chained: covers the entry and all before it.
std::uint32_t checksum(std::uint32_t previous, const raft::Entry& entry);
std::uint32_t checksum(std::string_view key, const kv::Row& row);
std::uint32_t checksum(std::uint64_t client, const kv::Session& session);
std::uint32_t checksum(const kv::SnapshotId& id, std::uint64_t number, std::string_view chunk);
std::uint32_t core_disk_checksum(std::string_view bytes);

// A configuration as text: voters;outgoing;learners;learners_next;auto_leave, as in "1,2,3;;;;0".
std::string encode_config(const raft::ConfState& config);
// Errors: kCorruption.
Result<raft::ConfState> decode_config(std::string_view text);

}  // namespace storage
