// A store's connection with its statements, and how its errors read. Internal to storage.
// A store's error becomes the reason why its node halts, and that enters digests. Do not reword
// one.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "storage/node_store.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {

inline std::string text(raft::Index index) { return std::to_string(index.value); }

inline std::string shown_key(std::string_view key) {
  constexpr std::size_t kShown = 40;
  std::string out = "\"";
  for (const char c : key.substr(0, kShown)) out += (c >= ' ' && c < 127) ? c : '?';
  return out + (key.size() > kShown ? "…\"" : "\"");
}

inline Error corrupt(std::string_view table, std::string message) {
  return {Code::kCorruption, "node database, table " + std::string(table) + ": " + message};
}

inline Error with_context(std::string_view where, const Error& error) {
  return {error.code, "node database, " + std::string(where) + ": " + error.message};
}

// `row` is the row's key, as the message shows it.
inline Error bad_checksum(std::string_view table, const std::string& row) {
  return corrupt(table, "row " + row + " does not match its checksum");
}

inline Error rows_lost(std::string_view table) {
  return corrupt(
      table, "rows of kv or sessions were lost: their checksums do not add up to what meta says");
}

// The connection is declared first, because the statements must be destroyed before it.
struct NodeStore::Database {
  Connection connection;
  std::string made_for;  // see Spares::kind_of
  Statement begin, commit, rollback;
  Statement insert_log, cut_log, log_checksum;
  Statement put_hard_state, put_meta;
  Statement kv_checksum, put_kv, delete_kv;
  Statement session_checksum, put_session, delete_session;
  Statement first_row, delete_rows;
  Statement get_hard_state, get_meta, get_chunk_numbers;
  Statement put_chunk, get_chunk, delete_chunk, delete_other_chunks;
  // Inserts kRowsAtOnce log rows at once, since starting and ending a statement is half the cost of
  // a row. It is prepared on first use, because few runs write that many entries together.
  static constexpr std::size_t kRowsAtOnce = 16;
  std::optional<Statement> insert_log_rows;

  Result<Statement*> insert_many() {
    if (!insert_log_rows) {
      std::string sql = "REPLACE INTO log(idx, term, type, checksum, data) VALUES";
      for (std::size_t row = 0; row < kRowsAtOnce; ++row) {
        sql += row == 0 ? "(?, ?, ?, ?, ?)" : ", (?, ?, ?, ?, ?)";
      }
      RAFT_TRY_ASSIGN(insert_log_rows, connection.prepare(sql.c_str()));
    }
    return &*insert_log_rows;
  }

  // Most connections use few of them: a node that crashes soon, or a look at its disk.
  void name_statements() {
    const std::pair<Statement*, const char*> all[] = {
        {&begin, "BEGIN IMMEDIATE"},
        {&commit, "COMMIT"},
        {&rollback, "ROLLBACK"},
        {&insert_log,
         "REPLACE INTO log(idx, term, type, checksum, data) VALUES(?1, ?2, ?3, ?4, ?5)"},
        {&cut_log, "DELETE FROM log WHERE idx >= ?1"},
        {&log_checksum, "SELECT checksum FROM log WHERE idx = ?1"},
        {&put_hard_state, "REPLACE INTO hard_state VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)"},
        {&put_meta, "REPLACE INTO meta VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)"},
        {&kv_checksum, "SELECT checksum FROM kv WHERE key = ?1"},
        {&put_kv, "REPLACE INTO kv(key, idx, checksum, value) VALUES(?1, ?2, ?3, ?4)"},
        {&delete_kv, "DELETE FROM kv WHERE key = ?1"},
        {&session_checksum, "SELECT checksum FROM sessions WHERE client = ?1"},
        {&put_session,
         "REPLACE INTO sessions(client, sequence, idx, checksum, result) VALUES(?1, ?2, ?3, ?4, "
         "?5)"},
        {&delete_session, "DELETE FROM sessions WHERE client = ?1"},
        {&get_hard_state, "SELECT * FROM hard_state WHERE copy IN (1, 2)"},
        {&get_meta, "SELECT * FROM meta WHERE copy IN (1, 2)"},
        {&get_chunk_numbers,
         "SELECT number, idx, term, chunks FROM snapshot_chunks ORDER BY number"},
        {&first_row, "SELECT idx FROM log ORDER BY idx LIMIT 1"},
        {&delete_rows, "DELETE FROM log WHERE idx < ?1"},
        {&put_chunk,
         "REPLACE INTO snapshot_chunks(number, idx, term, chunks, checksum, data) VALUES(?1, ?2, "
         "?3, ?4, ?5, ?6)"},
        {&get_chunk,
         "SELECT idx, term, chunks, checksum, data FROM snapshot_chunks WHERE number = ?1"},
        {&delete_chunk, "DELETE FROM snapshot_chunks WHERE number = ?1"},
        {&delete_other_chunks,
         "DELETE FROM snapshot_chunks WHERE idx <> ?1 OR term <> ?2 OR chunks <> ?3"},
    };
    for (const auto& [statement, sql] : all) *statement = connection.prepare_later(sql);
  }
};

template <class Run>
Status NodeStore::watched(Database& database, const Run& transaction) const {
  Transaction seen;
  if (options_.watcher != nullptr) database.connection.list_statements(&seen.statements);
  Status done = transaction();
  if (options_.watcher == nullptr) return done;
  database.connection.list_statements(nullptr);
  seen.committed = done.has_value();
  options_.watcher->ran(std::move(seen));
  return done;
}

template <class Body>
Status NodeStore::transact(const std::string& what, const Body& body) {
  DiskGuard guard(disk_);
  // Reconnect if the page cache could hide a disk fault, or if power-safe overwrite has changed. A
  // restored checkpoint has a new connection, and must behave the same.
  if (disk_ != nullptr &&
      (disk_->reads_differ() || disk_->identity().power_safe_overwrite != promised_)) {
    disconnect();
  }
  RAFT_TRY_ASSIGN(Database * database, this->database());
  // This comes after database(), so that random numbers drawn while connecting have no effect.
  if (!holding_) begin_on_disk();
  const bool alone = !holding_;
  const auto run = [&]() -> Status {
    if (!holding_) RAFT_TRY(database->begin.run());
    holding_ = holds_commits_;
    RAFT_TRY(body(*database));
    return holding_ ? ok() : database->commit.run();
  };
  const std::uint64_t failed_before = failed_disk_calls();
  Status done = watched(*database, run);
  if (done) return done;
  Error error = with_context(what, done.error());
  // Earlier writes of a shared transaction are lost too, although they were reported as done.
  if (!alone) error.code = Code::kIo;
  return after_failure(std::move(error), failed_before);
}

}  // namespace storage
