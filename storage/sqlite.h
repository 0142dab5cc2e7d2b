// Wraps SQLite's C interface with RAII and Result. Only `storage` includes this header.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/result.h"

struct sqlite3;
struct sqlite3_file;
struct sqlite3_stmt;

namespace storage {

// A prepared statement. Parameters count from 1 and columns from 0, as in SQLite. Numbers of 64
// bits without sign are stored as SQLite's with the same bits.
class Statement {
 public:
  Statement() = default;

  // What is bound must live until the statement is reset.
  Statement& bind(int parameter, std::uint64_t value);
  Statement& bind_blob(int parameter, std::string_view value);
  Statement& bind_text(int parameter, std::string_view value);

  // True: there is a row to read; false: done, and the statement is reset.
  Result<bool> step();
  // Runs to the end, dropping rows.
  Status run();
  void reset();

  enum class Type : std::uint8_t { kNumber, kText, kOther };
  Type type(int column) const;
  std::vector<std::string> column_names() const;
  std::uint64_t number(int column) const;
  std::string bytes(int column) const;      // of a blob or text
  std::string_view view(int column) const;  // the same, until the next step or reset

 private:
  friend class Connection;
  struct Finalize {
    bool lent;  // the connection owns it, so it is only reset
    void operator()(sqlite3_stmt* statement) const;
  };
  // Prepares the statement if that was put off. Returns false if it cannot be used.
  bool usable();

  std::unique_ptr<sqlite3_stmt, Finalize> statement_;
  // Set until a statement of Connection::prepare_later() has been prepared.
  sqlite3* connection_ = nullptr;
  const char* sql_ = nullptr;
  // Why the last attempt to prepare it failed. The next step() reports that.
  std::optional<Error> unprepared_;
};

class Connection {
 public:
  // Opens `path` by the VFS of that name. Errors: kIo, kNotFound if it is not there and not
  // `create`.
  static Result<Connection> open(const std::string& path, const char* vfs, bool create);
  // The same for a file that may come from a stranger: read only, with nothing in it trusted,
  // within limits of size, and of `steps` of SQLite's virtual machine in all.
  static Result<Connection> open_stranger(const std::string& path, const char* vfs,
                                          std::uint64_t steps);

  // Where another program has locked the file, calls wait until it lets go, however long that
  // takes.
  void wait_for_others(const std::string& file);

  Status execute(const char* sql);
  Result<Statement> prepare(const char* sql);
  // The same, but SQLite parses it at its first use. `sql` and the connection must outlive it.
  Statement prepare_later(const char* sql);
  // The same, but the connection keeps it for the next call. REQUIRES: `sql` is a literal, and the
  // result of the last call with it is gone.
  Result<Statement> prepare_kept(const char* sql);
  // The first column of the first row, 0 if there is none. REQUIRES: `sql` is a literal.
  Result<std::uint64_t> query_number(const char* sql);
  // Appends each statement that runs to `into`, with its values, unless it only reads. Null ends
  // that.
  void list_statements(std::vector<std::string>* into);
  bool in_transaction() const;
  // True if no statement is under way, so that SQLite holds no lock and no page.
  bool is_idle() const;
  // Forgets the cached pages, and returns SQLite's handle of the file. Returns null if SQLite
  // cannot forget them. REQUIRES: is_idle().
  sqlite3_file* forget_pages();

 private:
  struct Close {
    void operator()(sqlite3* connection) const;
  };
  static Result<Connection> open_with(const std::string& path, const char* vfs, int flags);

  // The calls that the progress handler has left, and the file that the busy handler waits for.
  // They are declared before the connection, which points to them.
  std::unique_ptr<std::uint64_t> calls_left_;
  std::unique_ptr<std::string> waits_for_;
  std::unique_ptr<sqlite3, Close> connection_;
  std::vector<std::pair<const char*, Statement>> kept_;
};

}  // namespace storage
