// A node's state machine: rows and sessions in memory. It is deterministic: the same commands at
// the same indexes give the same state on every node. The store gets each change in the transaction
// that moves the applied index.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/command.h"
#include "kv/store.h"

namespace kv {

class StateMachine {
 public:
  explicit StateMachine(Rows rows = {}, Sessions sessions = {});

  // Carries out the command of entry `index` and adds what it changed to `write`. A retry of the
  // client's last request changes nothing and gives the first answer again (thesis 6.3), unless
  // `dedupe` is false.
  Output apply(const Command& command, raft::Index index, bool dedupe, ApplyWrite& write);
  // True if the client's session shows that this write has taken effect already.
  bool has_applied(const Command& command) const;
  // Returns the entry of the session that expires next. REQUIRES: there is a session.
  raft::Index oldest_session() const { return tables_->by_age.begin()->first; }
  // Makes the changes of apply() final. Call it once their write is stored.
  void keep() { before_.clear(); }
  // Rolls rows and sessions back to the last keep(), so that they match the applied index while the
  // disk is full. redo() applies the write again.
  void undo();
  void redo(const ApplyWrite& write);
  // Answers a get or a scan. REQUIRES: is_read(command.op).
  Output read(const Command& command) const;

  // Uses the memory of `peer` for rows and sessions, if they are equal. Counts as a change.
  void share_if_equal(const StateMachine& peer);

  // Valid until the next change.
  const Rows& rows() const { return tables_->rows; }
  const Sessions& sessions() const { return tables_->sessions; }

 private:
  struct Tables {
    Rows rows;
    Sessions sessions;
    std::map<raft::Index, std::uint64_t> by_age;  // maps each session's last entry to its client
  };
  // Returns the tables for writing, and copies them first if they are shared.
  Tables& own_tables();
  Output execute(const Command& command, raft::Index index, ApplyWrite& write);
  void expire_sessions(std::uint64_t limit, ApplyWrite& write);
  void set_row(const std::string& key, std::optional<Row> row);
  void set_session(std::uint64_t client, std::optional<Session> session);

  // Shared between copies until one of them writes. Not for use from several threads (it reads use
  // counts).
  std::shared_ptr<Tables> tables_;
  // What each change since the last keep() replaced, in order.
  struct Before {
    std::vector<std::pair<std::string, std::optional<Row>>> rows;
    std::vector<std::pair<std::uint64_t, std::optional<Session>>> sessions;
    void clear() { *this = {}; }
  } before_;
};

}  // namespace kv
