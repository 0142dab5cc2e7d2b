// One server as figures 2 and 13 of the paper describe it. It is told all that happens to a real
// node, and complains if that node does something else. It shares no code with the core.
// docs/raft.md lists where the paper leaves a choice, or cannot be followed to the letter.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace paper {

using Number = std::uint64_t;

struct Complaint : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Entry {
  Number term = 0;
  std::string command{};
  bool operator==(const Entry&) const = default;
};

struct Rpc {
  enum class Kind : std::uint8_t {
    kRequestVote,
    kVoteReply,
    kAppendEntries,
    kAppendReply,
    kChunk,
    kChunkReply
  };
  Kind kind = Kind::kRequestVote;
  Number from = 0, to = 0, term = 0;
  // lastLog…, prevLog… or lastIncluded…. A reply to AppendEntries has the index that it is about.
  Number index = 0, log_term = 0;
  std::vector<Entry> entries{};
  Number leader_commit = 0;
  bool yes = false;  // voteGranted or success
  Number chunk = 0, chunks = 0;
};

// What a server keeps on stable storage.
struct Persistent {
  Number current_term = 0, voted_for = 0;
  Number base = 0, base_term = 0;  // the log continues this entry
  std::vector<Entry> log{};
  bool operator==(const Persistent&) const = default;

  Number last() const { return base + log.size(); }
  const Entry& at(Number index) const { return log.at(index - base - 1); }
  Number term_at(Number index) const { return index == base ? base_term : at(index).term; }
};

enum class Role : std::uint8_t { kFollower, kCandidate, kLeader };

// What a real node shows after an event.
struct Shown {
  Role role = Role::kFollower;
  Number current_term = 0, voted_for = 0, commit_index = 0, last_applied = 0;
  Number snapshot = 0, last = 0, last_term = 0;
  std::map<Number, std::pair<Number, Number>> next_and_match{};
};

struct Timing {
  Number election = 0, heartbeat = 0;  // in ticks; a timeout is below twice `election`
};

// Each function throws a Complaint.
class Server {
 public:
  Server(Number id, Number servers, Timing timing, Persistent stored);

  void receives(const Rpc& rpc);
  void sends(const Rpc& rpc);
  void ticks();
  // Without `by_timer`, the user has asked for the election.
  void starts_election(bool by_timer);
  void appends_for_client(std::string command);
  void has_stored(Number term, Number vote, Number last);
  void applies(Number index, const Entry& entry);
  void takes_snapshot(Number index);
  // Steps 5 to 8 of figure 13, which follow when the disk has all chunks.
  void finishes_snapshot(Number index);
  void restarts(const Persistent& found);
  // Call it after each event.
  void shows(const Shown& shown);
  bool owes_replies() const { return !promises_.empty(); }

 private:
  // A message that leaves once `version` of the persistent state is stored.
  struct Promise {
    Rpc rpc;
    std::size_t version = 0;
  };
  struct Follower {
    Number next_index = 0, match_index = 0;
    Number silence = 0;  // ticks since the last message to it
    bool is_owed_append = true;
    bool needs_snapshot = false;  // the paper does not say what nextIndex is meanwhile
  };
  struct Arriving {
    Rpc last;
    std::set<Number> chunks{};
  };

  void demand(bool holds, const std::string& rule) const;
  void remember();
  void promise(Rpc rpc);
  void reset_timer() { waited_ = waited_at_least_ = 0; }
  void hear_leader();
  void answer_request_vote(const Rpc& rpc);
  void answer_append_entries(const Rpc& rpc);
  void count_vote(Number voter);
  void count_reply(const Rpc& reply);
  void advance_commit();
  void judge_append_entries(const Rpc& rpc);
  void judge_promise(const Rpc& rpc);

  Number id_, servers_;
  Timing timing_;
  Persistent state_;
  std::vector<Persistent> versions_;  // of `state_`, since the last start
  std::size_t promised_version_ = 0;  // a restart must not find an older one
  Number stored_term_ = 0, stored_vote_ = 0, stored_last_ = 0;
  // `state_.log` keeps the entries of an own snapshot, to judge a restart that has lost it.
  Number snapshot_ = 0;
  std::set<Number> snapshots_;
  std::map<Number, Arriving> arriving_;  // by lastIncludedIndex
  Role role_ = Role::kFollower;
  Number commit_index_ = 0, last_applied_ = 0;
  std::set<Number> votes_;
  std::map<Number, Follower> followers_;
  std::deque<Promise> promises_;
  // The paper's server stores within its handler, and resets its timer before or after that.
  Number waited_ = 0, waited_at_least_ = 0;
  bool has_just_ticked_ = false;
};

}  // namespace paper
