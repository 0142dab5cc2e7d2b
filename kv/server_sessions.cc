// Lets a write take effect at most once, also after its client's session has expired (thesis
// section 6.3). The leader decides this when it appends the write, because it knows all entries
// before it.
#include <algorithm>

#include "kv/server.h"

namespace kv {

// True if no session has expired whose entry is `first` or a later one. Sessions expire in the
// order of the log, by limits that other leaders may have chosen.
bool Server::has_sessions_from(raft::Index first) const {
  return sessions().size() < options_.least_session_limit ||
         (!sessions().empty() && machine_.oldest_session() < first);
}

// Returns false if nobody can know any more whether the write has taken effect. Marks a copy of a
// write that is known, since its session may expire before the copy is applied.
bool Server::admit_write(const Header& header, Command& command) {
  command.repeats = false;
  if (command.client == 0 || is_read(command.op)) return true;
  const std::uint64_t unapplied = node_->last_index().value - applied_.value;
  if (sessions().size() + unapplied < options_.least_session_limit) return true;
  command.repeats = machine_.has_applied(command) || is_logged(command);
  const bool may_have_expired = !command.repeats && !sessions().contains(command.client) &&
                                header.since && !has_sessions_from(raft::next_index(*header.since));
  if (may_have_expired) does(Rule::kSessionMayHaveExpired, command.client, header.since->value);
  // Mistake: a client without a session counts as new, so its retry takes effect again.
  if (wrong(Mistake::kExpiredSessionIsNew)) {
    command.repeats = false;
    return true;
  }
  return !may_have_expired;
}

// True if an unapplied entry has this request, or a later one of its client.
bool Server::is_logged(const Command& command) {
  if (logged_.term != node_->term()) logged_ = {node_->term(), {}, {}};
  logged_.through =
      std::max({logged_.through, applied_, raft::previous_index(node_->first_index())});
  while (logged_.through < node_->last_index()) {
    logged_.through = raft::next_index(logged_.through);
    const raft::EntryPtr entry = node_->entry(logged_.through);
    if (entry->type != raft::EntryType::kNormal || entry->data.empty()) continue;
    const Result<Command> write = decode(entry->data);
    if (!write || is_read(write->op)) continue;
    std::uint64_t& last = logged_.sequences[write->client];
    last = std::max(last, write->sequence);
  }
  const auto last = logged_.sequences.find(command.client);
  return last != logged_.sequences.end() && last->second >= command.sequence;
}

}  // namespace kv
