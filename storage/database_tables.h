// Reads a node's database for display, a few rows at a time. It works on its own copy of the disk,
// because SQLite may have to roll back an unfinished transaction.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "raft/message.h"
#include "raft/result.h"

namespace storage {

class SimDisk;

struct TableRows {
  // A blob is given only by its size.
  struct Blob {
    std::uint64_t bytes = 0;
  };
  using Cell = std::variant<std::uint64_t, std::string, Blob>;

  std::string name;
  std::vector<std::string> columns;
  std::vector<std::vector<Cell>> rows;  // the first ones
  std::uint64_t count = 0;              // of all rows
};

// Returns all tables but `log` and `kv`, which may be huge and which a node's view has anyway. It
// takes a copy of the disk, because SQLite may have to recover from a crash. Errors: those of
// SQLite. It is for users of this library; the program itself reads through DatabaseTables.
Result<std::vector<TableRows>> small_tables(SimDisk disk, std::size_t most_rows);

// What a node finds in its database when it starts.
struct StoredState {
  raft::HardState hard_state{};  // its commit index is at least `applied`
  raft::Index first{1}, last{};  // the range of the log
  raft::Term last_term{};
  raft::Index applied{};
  std::string damage{};  // which rows are damaged; the log ends before a damaged entry
};

class DatabaseTables {
 public:
  using Cell = std::variant<std::uint64_t, std::string>;
  using Row = std::vector<Cell>;

  // Errors: kNotFound if the disk has no database, kVersion, and those of SQLite.
  static Result<std::unique_ptr<DatabaseTables>> open(const SimDisk& disk);
  ~DatabaseTables();

  bool has(const std::string& table) const;
  // Reads two rows, and trusts them. Use it only for a disk that no fault has harmed.
  Result<StoredState> state();
  // Reads and checks the whole database, with the code that starts a node.
  Result<StoredState> checked_state() const;

  // The arguments of these two become SQL, so they must not come from a user. Counting stops at
  // `most`. Rows are ordered by the first of the columns, and no checksum is checked.
  Result<std::uint64_t> count(const std::string& table, std::uint64_t most = UINT64_MAX);
  Result<std::vector<Row>> rows(const std::string& table, const std::string& columns,
                                bool descending, std::uint64_t skip, std::uint64_t most);
  // Returns 0 if the log has no such row.
  Result<raft::Term> term_at(raft::Index index);

 private:
  struct Opened;
  DatabaseTables();
  Result<std::vector<Row>> query(const std::string& sql);

  std::unique_ptr<Opened> opened_;
};

}  // namespace storage
