#include "storage/database_tables.h"

#include <algorithm>
#include <optional>

#include "storage/node_store.h"
#include "storage/schema.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"

namespace storage {
namespace {

TableRows::Cell cell_of(const Statement& row, int column) {
  switch (row.type(column)) {
    case Statement::Type::kNumber:
      return row.number(column);
    case Statement::Type::kText:
      return row.bytes(column);
    case Statement::Type::kOther:
      break;
  }
  return TableRows::Blob{row.view(column).size()};
}

Result<TableRows> rows_of(Connection& connection, const std::string& name, std::size_t most_rows) {
  const std::string sql = "SELECT * FROM " + name;
  RAFT_TRY_ASSIGN(Statement all, connection.prepare(sql.c_str()));
  TableRows table{name, all.column_names(), {}, 0};
  for (;; ++table.count) {
    RAFT_TRY_ASSIGN(const bool more, all.step());
    if (!more) return table;
    if (table.rows.size() == most_rows) continue;
    std::vector<TableRows::Cell>& row = table.rows.emplace_back();
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      row.push_back(cell_of(all, static_cast<int>(i)));
  }
}

// Returns the schema's version. REQUIRES: a DiskGuard for `disk`.
Result<std::uint64_t> connect_for_display(SimDisk& disk, std::optional<Connection>& connection) {
  if (!register_sim_vfs()) return Error{Code::kIo, "sqlite could not be initialised"};
  disk.set_faults({});
  RAFT_TRY_ASSIGN(connection, Connection::open(NodeStore::kFileName, kSimVfsName, false));
  return connection->query_number("PRAGMA user_version");
}

// Returns 0 if damage has left no number there.
std::uint64_t number_in(const std::vector<DatabaseTables::Row>& rows, std::size_t column) {
  const auto* number = rows.empty() ? nullptr : std::get_if<std::uint64_t>(&rows.front()[column]);
  return number == nullptr ? 0 : *number;
}

}  // namespace

Result<std::vector<TableRows>> small_tables(SimDisk disk, std::size_t most_rows) {
  const DiskGuard guard(&disk);
  std::optional<Connection> connection;
  RAFT_TRY_ASSIGN(const std::uint64_t version, connect_for_display(disk, connection));
  RAFT_TRY(check_version(version));
  std::vector<TableRows> all;
  for (const Table& table : tables(version)) {
    const std::string name = table.name;
    if (name == "log" || name == "kv") continue;
    RAFT_TRY_ASSIGN(all.emplace_back(), rows_of(*connection, name, most_rows));
  }
  return all;
}

struct DatabaseTables::Opened {
  SimDisk disk;
  std::optional<Connection> connection;
  std::uint64_t version = 0;
};

DatabaseTables::DatabaseTables() : opened_(std::make_unique<Opened>()) {}

DatabaseTables::~DatabaseTables() {
  const DiskGuard guard(&opened_->disk);
  opened_->connection.reset();
}

Result<std::unique_ptr<DatabaseTables>> DatabaseTables::open(const SimDisk& disk) {
  const Error none{Code::kNotFound, "the disk holds no database"};
  if (!disk.exists(NodeStore::kFileName)) return none;
  std::unique_ptr<DatabaseTables> out(new DatabaseTables);
  Opened& opened = *out->opened_;
  opened.disk = disk;
  const DiskGuard guard(&opened.disk);
  RAFT_TRY_ASSIGN(opened.version, connect_for_display(opened.disk, opened.connection));
  if (opened.disk.file(NodeStore::kFileName)->size() == 0) return none;
  RAFT_TRY(check_version(opened.version));
  // One transaction serves all reads, so SQLite locks the file and looks for a journal only once.
  RAFT_TRY(opened.connection->execute("PRAGMA cell_size_check=ON; BEGIN"));
  return out;
}

bool DatabaseTables::has(const std::string& table) const {
  const std::vector<Table> all = tables(opened_->version);
  return std::any_of(all.begin(), all.end(), [&](const Table& one) { return one.name == table; });
}

Result<std::vector<DatabaseTables::Row>> DatabaseTables::query(const std::string& sql) {
  const DiskGuard guard(&opened_->disk);
  RAFT_TRY_ASSIGN(Statement all, opened_->connection->prepare(sql.c_str()));
  const auto columns = static_cast<int>(all.column_names().size());
  for (std::vector<Row> found;;) {
    RAFT_TRY_ASSIGN(const bool more, all.step());
    if (!more) return found;
    Row& row = found.emplace_back();
    for (int i = 0; i < columns; ++i)
      row.push_back(all.type(i) == Statement::Type::kNumber ? Cell(all.number(i))
                                                            : Cell(all.bytes(i)));
  }
}

Result<StoredState> DatabaseTables::state() {
  RAFT_TRY_ASSIGN(const std::vector<Row> copies,
                  query("SELECT term, vote, max(committed, applied), truncated_index, last_index, "
                        "last_term, applied FROM hard_state JOIN meta USING (copy)"));
  // A run may have begun with a database in which one copy is damaged.
  if (copies.size() != 2 || copies.front() != copies.back()) return checked_state();
  const auto at = [&copies](std::size_t column) { return number_in(copies, column); };
  return StoredState{{{at(0)}, {at(1)}, {at(2)}}, {at(3) + 1}, {at(4)}, {at(5)}, {at(6)}};
}

Result<StoredState> DatabaseTables::checked_state() const {
  SimDisk copy = opened_->disk;
  RAFT_TRY_ASSIGN(const auto store, NodeStore::open(copy, {}));
  RAFT_TRY_ASSIGN(const raft::Term last_term, store->term(store->last_index()));
  RAFT_TRY_ASSIGN(const raft::InitialState initial, store->initial_state());
  StoredState found{initial.hard_state, store->first_index(), store->last_index(), last_term,
                    store->applied()};
  if (!store->notes().empty()) found.damage = store->notes().front();
  if (store->damage()) found.damage = store->damage()->text;
  if (const auto keys = store->load_rows(); !keys) found.damage = keys.error().message;
  return found;
}

Result<std::uint64_t> DatabaseTables::count(const std::string& table, std::uint64_t most) {
  const std::string counted =
      most == UINT64_MAX ? table
                         : "(SELECT 1 FROM " + table + " LIMIT " + std::to_string(most) + ")";
  RAFT_TRY_ASSIGN(const std::vector<Row> found, query("SELECT count(*) FROM " + counted));
  return number_in(found, 0);
}

Result<std::vector<DatabaseTables::Row>> DatabaseTables::rows(const std::string& table,
                                                              const std::string& columns,
                                                              bool descending, std::uint64_t skip,
                                                              std::uint64_t most) {
  return query("SELECT " + columns + " FROM " + table + " ORDER BY 1" +
               (descending ? " DESC" : "") + " LIMIT " + std::to_string(most) + " OFFSET " +
               std::to_string(skip));
}

Result<raft::Term> DatabaseTables::term_at(raft::Index index) {
  RAFT_TRY_ASSIGN(const std::vector<Row> found,
                  query("SELECT term FROM log WHERE idx = " + std::to_string(index.value)));
  return raft::Term{number_in(found, 0)};
}

}  // namespace storage
