// Reads without a log entry (thesis section 6.4). The core provides a read index, and the server
// answers once it has applied that index.
#include <iterator>
#include <utility>

#include "kv/server.h"

namespace kv {

void Server::read_index(Ticket ticket, const Header& header) {
  Answer answer;
  answer.ticket = ticket;
  if (header.store && *header.store != node_->id()) {
    answer.error = ErrorKind::kStoreNotMatch;
  } else if (asks(Rule::kNoLeaderToAsk, node_->leader() == raft::kNoNode)) {
    answer.error = ErrorKind::kNotLeader;
  } else {
    return ask_for_index(ticket, {}, std::nullopt);
  }
  answers_.push_back(std::move(answer));
}

void Server::ask_for_index(Ticket ticket, Read read, std::optional<raft::ReadMode> mode) {
  read.term = node_->term();
  read.leader = node_->leader();
  reads_.emplace(ticket, std::move(read));
  // This fails only if the core is halted, and a halted node answers no request.
  (void)node_->read_index(std::to_string(ticket), mode);
}

void Server::take_read_states(const std::vector<raft::ReadState>& states) {
  for (const raft::ReadState& state : states) {
    for (auto& [ticket, read] : reads_) {
      if (!read.index && std::to_string(ticket) == state.context) read.index = state.index;
    }
  }
}

// A follower's request for a read index may get lost, and nothing repeats it. The follower forgets
// the read when its client has long given up. A leader's own reads end with its term.
void Server::expire_lost_reads() {
  constexpr std::uint64_t kElectionTimeouts = 20;
  if (wrong(Mistake::kLostReadWaits)) return;
  for (auto at = reads_.begin(); at != reads_.end();) {
    Read& read = at->second;
    const bool waits = !read.index && read.leader != node_->id();
    at = waits && ++read.ticks > kElectionTimeouts * election_tick_ ? reads_.erase(at)
                                                                    : std::next(at);
  }
}

// Answers each read once: with the result, or with a refusal if the term or the leader has changed.
// A read has no effect, so its client can safely retry.
void Server::answer_reads() {
  for (auto at = reads_.begin(); at != reads_.end();) {
    const Read& read = at->second;
    Answer answer;
    answer.ticket = at->first;
    if (read.index) {
      bool may_read = applied_ >= *read.index;
      // Mistake: the rows may still lack writes that are committed.
      if (wrong(Mistake::kReadBeforeApply)) may_read = true;
      if (read.command && !asks(Rule::kReadIndexApplied, may_read, read.index->value)) {
        ++at;
        continue;
      }
      answer.index = *read.index;
      answer.output = read.command ? machine_.read(*read.command)
                                   : Output{true, std::to_string(read.index->value), {}, {}};
    } else if (read.term == node_->term() && read.leader == node_->leader()) {
      ++at;
      continue;
    } else {
      does(Rule::kReadOutdated, read.term.value);
      answer.error = ErrorKind::kNotLeader;
      answer.hint = node_->leader();
    }
    answers_.push_back(std::move(answer));
    at = reads_.erase(at);
  }
}

}  // namespace kv
