#include "storage/database_tables.h"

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

}  // namespace

Result<std::vector<TableRows>> small_tables(SimDisk disk, std::size_t most_rows) {
  if (!register_sim_vfs()) return Error{Code::kIo, "sqlite could not be initialised"};
  disk.set_faults({});
  const DiskGuard guard(&disk);
  RAFT_TRY_ASSIGN(Connection connection,
                  Connection::open(NodeStore::kFileName, kSimVfsName, false));
  RAFT_TRY_ASSIGN(const std::uint64_t version, connection.query_number("PRAGMA user_version"));
  RAFT_TRY(check_version(version));
  std::vector<TableRows> all;
  for (const Table& table : tables(version)) {
    const std::string name = table.name;
    if (name == "log" || name == "kv") continue;
    RAFT_TRY_ASSIGN(all.emplace_back(), rows_of(connection, name, most_rows));
  }
  return all;
}

}  // namespace storage
