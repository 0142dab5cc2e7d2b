// A node's own snapshots, as in section 7 of the paper (raft::Dialect::kFigure2). The state machine
// is in memory. The store has its last snapshot, and the log after that.
#include <memory>
#include <optional>

#include "kv/server.h"

namespace kv {

void Server::note_unsaved(const ApplyWrite& write) {
  if (write.rows.empty() && write.sessions.empty()) return;
  if (unsaved_.use_count() != 1)
    unsaved_ = unsaved_ ? std::make_shared<Unsaved>(*unsaved_) : std::make_shared<Unsaved>();
  for (const auto& [key, row] : write.rows) unsaved_->keys.insert(key);
  for (const auto& [client, session] : write.sessions) unsaved_->clients.insert(client);
}

// A leader keeps its log while a follower catches up. Else a busy one would send that follower one
// snapshot after another.
bool Server::snapshot_is_due() const {
  return compact_goal_ >= store_->first_index() && compact_goal_ <= applied_ &&
         unwritten_install_ == nullptr && !sender_.serves_follower();
}

// Writes what has changed since the last snapshot, and drops the applied entries, in one
// transaction.
Status Server::save_snapshot() {
  ApplyWrite write;
  write.applied = write.compact_to = applied_;
  RAFT_TRY_ASSIGN(write.applied_term, node_->term_at(applied_));
  const auto value_in = [](const auto& table, const auto& key) {
    const auto found = table.find(key);
    return found == table.end() ? std::nullopt : std::optional(found->second);
  };
  if (unsaved_) {
    for (const std::string& key : unsaved_->keys)
      write.rows.emplace_back(key, value_in(rows(), key));
    for (const std::uint64_t client : unsaved_->clients)
      write.sessions.emplace_back(client, value_in(sessions(), client));
  }
  RAFT_TRY(store_->write_apply(write));
  does(Rule::kSavesSnapshot, applied_.value, compact_goal_.value);
  unsaved_.reset();
  store_->offer_snapshot(nullptr);  // the log no longer continues the old one
  notes_.push_back({.kind = NoteKind::kCompacted, .entry = applied_});
  return ok();
}

}  // namespace kv
