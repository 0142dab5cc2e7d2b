#include "tests/paper/model.h"

#include <algorithm>
#include <cstddef>
#include <tuple>

namespace paper {

using Kind = Rpc::Kind;

Server::Server(Number id, Number servers, Timing timing, Persistent stored)
    : id_(id), servers_(servers), timing_(timing), state_(std::move(stored)), versions_{state_} {
  snapshots_ = {state_.base};
  restarts(Persistent(state_));
}

void Server::demand(bool holds, const std::string& rule) const {
  if (!holds) throw Complaint("server " + std::to_string(id_) + ": " + rule);
}

void Server::remember() {
  if (versions_.back() != state_) versions_.push_back(state_);
}

void Server::promise(Rpc rpc) {
  remember();
  rpc.from = id_;
  rpc.term = state_.current_term;
  promises_.push_back({std::move(rpc), versions_.size() - 1});
}

// --- Receivers

void Server::receives(const Rpc& rpc) {
  if (rpc.term > state_.current_term) {
    if (role_ == Role::kLeader) reset_timer();
    state_.current_term = rpc.term;
    state_.voted_for = 0;
    role_ = Role::kFollower;
    remember();
  }
  const bool is_current = rpc.term == state_.current_term;
  if (rpc.kind == Kind::kRequestVote) answer_request_vote(rpc);
  if (rpc.kind == Kind::kAppendEntries) answer_append_entries(rpc);
  if (rpc.kind == Kind::kVoteReply && is_current && rpc.yes) count_vote(rpc.from);
  if (rpc.kind == Kind::kAppendReply && is_current && role_ == Role::kLeader) count_reply(rpc);
  if (rpc.kind == Kind::kChunk && is_current) {
    hear_leader();
    arriving_[rpc.index].last = rpc;
    arriving_[rpc.index].chunks.insert(rpc.chunk);
  }
}

void Server::hear_leader() {
  demand(role_ != Role::kLeader, "a term has one leader");
  role_ = Role::kFollower;
  reset_timer();
}

void Server::answer_request_vote(const Rpc& rpc) {
  const bool is_up_to_date =
      std::pair(rpc.log_term, rpc.index) >= std::pair(state_.term_at(state_.last()), state_.last());
  const bool grants = rpc.term == state_.current_term &&
                      (state_.voted_for == 0 || state_.voted_for == rpc.from) && is_up_to_date;
  if (grants) {
    state_.voted_for = rpc.from;
    reset_timer();
  }
  promise({.kind = Kind::kVoteReply, .to = rpc.from, .yes = grants});
}

void Server::answer_append_entries(const Rpc& rpc) {
  const auto reply = [&](bool success, Number index) {
    promise({.kind = Kind::kAppendReply, .to = rpc.from, .index = index, .yes = success});
  };
  if (rpc.term < state_.current_term) return reply(false, 0);
  hear_leader();
  if (rpc.index < snapshot_) return reply(true, commit_index_);
  if (rpc.index > state_.last() || state_.term_at(rpc.index) != rpc.log_term)
    return reply(false, rpc.index);
  Number index = rpc.index;
  for (const Entry& entry : rpc.entries) {
    ++index;
    if (index <= state_.last() && state_.term_at(index) != entry.term)
      state_.log.resize(index - state_.base - 1);
    if (index > state_.last()) state_.log.push_back(entry);
  }
  commit_index_ = std::max(commit_index_, std::min(rpc.leader_commit, index));
  reply(true, index);
}

void Server::finishes_snapshot(Number index) {
  const auto found = arriving_.find(index);
  demand(found != arriving_.end() && found->second.chunks.size() >= found->second.last.chunks,
         "a snapshot needs all its chunks");
  const Rpc& snapshot = found->second.last;
  waited_at_least_ = 0;
  if (index > commit_index_) {
    commit_index_ = index;
    if (index > state_.last() || state_.term_at(index) != snapshot.log_term) {
      state_ = {state_.current_term, state_.voted_for, index, snapshot.log_term};
      snapshots_.insert(snapshot_ = last_applied_ = index);
    }
  }
  promise({.kind = Kind::kAppendReply, .to = snapshot.from, .index = commit_index_, .yes = true});
}

// --- Followers and candidates

void Server::ticks() {
  ++waited_;
  ++waited_at_least_;
  has_just_ticked_ = true;
  for (auto& [id, follower] : followers_) ++follower.silence;
}

void Server::starts_election(bool by_timer) {
  demand(role_ != Role::kLeader, "a leader starts no election");
  demand(!by_timer || waited_ >= timing_.election, "an election waits for its timeout");
  role_ = Role::kCandidate;
  ++state_.current_term;
  state_.voted_for = id_;
  votes_.clear();
  reset_timer();
  remember();
  for (Number other = 1; other <= servers_; ++other) {
    if (other == id_) continue;
    promise({.kind = Kind::kRequestVote,
             .to = other,
             .index = state_.last(),
             .log_term = state_.term_at(state_.last())});
  }
}

void Server::count_vote(Number voter) {
  if (role_ != Role::kCandidate) return;
  votes_.insert(voter);
  if (2 * votes_.size() <= servers_) return;
  role_ = Role::kLeader;
  followers_.clear();
  for (Number other = 1; other <= servers_; ++other) {
    if (other != id_) followers_[other] = {.next_index = state_.last() + 1};
  }
}

// --- Leaders

void Server::appends_for_client(std::string command) {
  demand(role_ == Role::kLeader, "only a leader takes a command");
  state_.log.push_back({state_.current_term, std::move(command)});
  remember();
}

void Server::count_reply(const Rpc& reply) {
  Follower& follower = followers_.at(reply.from);
  if (reply.yes) {
    follower.match_index = std::max(follower.match_index, reply.index);
    follower.next_index = std::max(follower.next_index, reply.index + 1);
    advance_commit();
  } else if (reply.index > 0 && reply.index + 1 == follower.next_index) {
    --follower.next_index;
    follower.is_owed_append = true;
  }
}

void Server::advance_commit() {
  for (Number n = state_.last(); n > commit_index_; --n) {
    Number copies = stored_last_ >= n ? 1 : 0;
    for (const auto& [id, follower] : followers_) copies += follower.match_index >= n ? 1 : 0;
    if (2 * copies > servers_ && state_.term_at(n) == state_.current_term) commit_index_ = n;
  }
}

void Server::judge_append_entries(const Rpc& rpc) {
  Follower& follower = followers_.at(rpc.to);
  if (std::exchange(follower.needs_snapshot, false)) {
    demand(rpc.index <= std::max(follower.match_index, snapshot_),
           "appends go on after the snapshot");
    follower.next_index = rpc.index + 1;
  }
  demand(rpc.index + 1 == follower.next_index, "AppendEntries starts at nextIndex");
  demand(rpc.index >= snapshot_ && rpc.log_term == state_.term_at(rpc.index),
         "prevLogTerm is the log's");
  demand(rpc.entries.empty() == (rpc.index == state_.last()),
         "only a follower that lacks nothing gets no entries");
  Number index = rpc.index;
  for (const Entry& entry : rpc.entries) {
    ++index;
    demand(index <= state_.last() && entry == state_.at(index), "the entries are the log's");
  }
  demand(rpc.leader_commit == commit_index_, "leaderCommit is commitIndex");
  follower.silence = 0;
  follower.is_owed_append = false;
}

// --- All servers

void Server::judge_promise(const Rpc& rpc) {
  demand(!promises_.empty(), "nothing has asked for this message");
  const Promise due = promises_.front();
  promises_.pop_front();
  const auto fields = [](const Rpc& of) {
    return std::tuple(of.kind, of.to, of.term, of.index, of.log_term, of.yes);
  };
  demand(fields(rpc) == fields(due.rpc), "another message is due");
  promised_version_ = due.version;
  demand(stored_term_ >= rpc.term, "the term is stored first");
  if (rpc.term < state_.current_term) return;
  const bool is_vote = rpc.kind == Kind::kRequestVote || (rpc.kind == Kind::kVoteReply && rpc.yes);
  demand(!is_vote || stored_vote_ == state_.voted_for, "the vote is stored first");
  demand(rpc.kind != Kind::kAppendReply || !rpc.yes || stored_last_ >= rpc.index,
         "the entries are stored first");
}

void Server::sends(const Rpc& rpc) {
  if (rpc.kind == Kind::kChunkReply)
    return demand(rpc.term == state_.current_term, "a reply has currentTerm");
  if (rpc.kind != Kind::kAppendEntries && rpc.kind != Kind::kChunk) return judge_promise(rpc);
  demand(role_ == Role::kLeader && rpc.term == state_.current_term,
         "only the leader sends entries");
  if (rpc.kind == Kind::kAppendEntries) return judge_append_entries(rpc);
  const Follower& follower = followers_.at(rpc.to);
  demand(follower.needs_snapshot || follower.next_index <= snapshot_ ||
             follower.match_index + 1 >= snapshot_,
         "a snapshot stands only for discarded entries");
  demand(snapshots_.contains(rpc.index), "the leader sends a snapshot that it has stored");
  demand(rpc.index < state_.base || rpc.log_term == state_.term_at(rpc.index),
         "lastIncludedTerm is the log's");
}

void Server::has_stored(Number term, Number vote, Number last) {
  const bool is_new_vote =
      vote != 0 && std::pair(term, vote) != std::pair(stored_term_, stored_vote_);
  std::tie(stored_term_, stored_vote_, stored_last_) = std::tuple(term, vote, last);
  if (is_new_vote) waited_at_least_ = 0;
  if (term == state_.current_term && vote == id_) count_vote(id_);
  if (role_ == Role::kLeader) advance_commit();
}

void Server::applies(Number index, const Entry& entry) {
  demand(index == ++last_applied_ && index <= commit_index_,
         "committed entries are applied in order");
  demand(entry == state_.at(index), "the applied entry is the log's");
}

void Server::takes_snapshot(Number index) {
  demand(index == last_applied_, "a snapshot is the state machine");
  snapshots_.insert(snapshot_ = index);
}

void Server::restarts(const Persistent& found) {
  const auto is_found = [&found](const Persistent& version) {
    if (version.current_term != found.current_term || version.voted_for != found.voted_for ||
        version.last() != found.last() || version.base > found.base)
      return false;
    return version.term_at(found.base) == found.base_term &&
           std::equal(found.log.rbegin(), found.log.rend(), version.log.rbegin());
  };
  demand(std::any_of(versions_.begin() + static_cast<std::ptrdiff_t>(promised_version_),
                     versions_.end(), is_found),
         "a restart finds all that the server has promised");
  demand(snapshots_.contains(found.base), "the log continues a snapshot");
  versions_ = {state_ = found};
  promised_version_ = 0;
  std::tie(stored_term_, stored_vote_, stored_last_) =
      std::tuple(found.current_term, found.voted_for, found.last());
  commit_index_ = last_applied_ = snapshot_ = found.base;
  role_ = Role::kFollower;
  promises_.clear();
  reset_timer();
}

void Server::shows(const Shown& shown) {
  demand(shown.role == role_, "its role differs");
  demand(shown.current_term == state_.current_term, "its currentTerm differs");
  demand(shown.voted_for == state_.voted_for, "its votedFor differs");
  demand(shown.commit_index == commit_index_, "its commitIndex differs");
  demand(shown.last_applied == last_applied_, "its lastApplied differs");
  demand(shown.snapshot == snapshot_ && shown.last == state_.last() &&
             shown.last_term == state_.term_at(state_.last()),
         "its log differs");
  // A timeout that has waited for the disk starts its election at the next tick.
  const bool may_time_out = std::exchange(has_just_ticked_, false);
  if (role_ != Role::kLeader) {
    return demand(!may_time_out || waited_at_least_ + 1 < 2 * timing_.election ||
                      stored_term_ < state_.current_term,
                  "a timeout starts an election");
  }
  for (auto& [id, follower] : followers_) {
    const auto [next, match] = shown.next_and_match.at(id);
    demand(match == follower.match_index, "a matchIndex differs");
    follower.needs_snapshot = follower.needs_snapshot || follower.next_index <= snapshot_;
    if (follower.needs_snapshot) continue;
    demand(next == follower.next_index, "a nextIndex differs");
    demand(!follower.is_owed_append, "an election and a refusal are followed by AppendEntries");
    demand(follower.silence < timing_.heartbeat, "a leader repeats its heartbeats");
  }
}

}  // namespace paper
