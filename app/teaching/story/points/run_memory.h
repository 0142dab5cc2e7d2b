// What the finders of points remember of a run: its faults, elections and writes. They also watch
// the replays of a search, which keep no record of decisions.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/session/session.h"
#include "app/teaching/story/points/point.h"

namespace story::points {

using raft::NodeId;

// A time in which a node takes no part. One fault may follow another in it.
struct Absence {
  PointFault fault = PointFault::kNone;  // the latest
  sim::Position since{};
  std::optional<sim::Position> until{};
  raft::Term led{};              // the term that the node was leading; 0: none
  std::vector<NodeId> island{};  // of a node that is cut off, when a leader was last elected

  bool lasts() const { return fault != PointFault::kNone && !until; }
};

struct Candidacy {
  sim::Position since{};
  sim::Position first_try{};  // of the elections that the node has started in a row
  raft::Term term{};
  bool commanded = false;
  bool timer_was_set = false;
  NodeId handover{};        // the leader that has told the node to take over
  NodeId healthy_leader{};  // it was leading, and reached a majority
};

struct Leadership {
  NodeId node{};
  raft::Term term{};
  bool lasts = false;
};

// A leader's search for the last entry at which a follower's log matches its own.
struct WalkBack {
  raft::Term term{};
  std::vector<sim::Position> refusals{};  // when each has reached the leader
  raft::Index refused{}, next{};  // the follower lacks `refused`, so the leader sends from `next`
};

// An entry with a write. A client that tries again puts its write into another entry.
struct LoggedWrite {
  analysis::EntryId id{};
  raft::EntryPtr entry{};
  std::string key{}, label{};
  std::uint64_t request = 0;  // 0: not known
  bool by_user = false;
  NodeId leader{};
  sim::Position appended{};
  std::optional<sim::Position> committed{};
  NodeId mislaid{};  // the receiver of its first append that was lost on an open link
};
using LoggedWrites = std::vector<const LoggedWrite*>;

class RunMemory {
 public:
  // These take an event that has run: first its command and its faults, then each of its facts.
  void note_command(const sim::Command& command, const sim::Position& at);
  // Returns the nodes that are back.
  std::vector<NodeId> note_faults(const sim::ClusterView& view);
  void note_fact(const sim::Fact& fact, session::Session& session);

  // Returns the node's latest absence, which has no fault if there was none. It stays valid.
  const Absence& absence_of(NodeId node) const;
  // The same, but it has no fault unless it lasted at that moment or later.
  const Absence& absence_since(NodeId node, const sim::Position& at) const;
  std::vector<NodeId> absent() const;
  Candidacy candidacy_of(NodeId node) const;

  // Returns the node whose message the current fact's node has just received, if any.
  NodeId sender() const { return sender_; }
  // Returns the latest search for a match in the node's log, or null.
  const WalkBack* walk_back_for(NodeId node) const;
  // True if the node's lease has confirmed its last read, and that was after the event.
  bool has_used_lease(NodeId node, std::uint64_t after) const;
  // True if an answer to this client was lost after the event.
  bool has_lost_answer(std::uint64_t client, std::uint64_t after) const;

  // Returns null unless the entry has a user's write.
  const LoggedWrite* users_write_in(analysis::EntryId entry) const;
  // These return a committed write, or null.
  const LoggedWrite* last_write_of(const std::string& key) const;
  const LoggedWrite* first_commit_of(std::uint64_t request) const;
  // These return a user's committed write, or null.
  const LoggedWrite* first_missed_by(const sim::ClusterView& view, NodeId node) const;
  const LoggedWrite* last_write_up_to(raft::Index index) const;
  // Returns the last committed write of each of the few keys that users have written last.
  LoggedWrites latest_writes() const;

  Leadership leadership, former;     // of the newest leader, and of the one before it
  LoggedWrites appended, committed;  // for the first time, by the current fact
  bool deposed = false;              // the current fact has ended one of these two
  std::uint64_t last_command = 0;    // its event
  raft::MistakeSet mistakes;         // all that were ever switched on
  std::set<NodeId> lost_disks;

 private:
  void note_loss(const sim::Fact& fact);
  void note_refusal(const sim::Fact& fact);
  void note_role(const sim::Fact& fact, const sim::ClusterView& view);
  void note_append(const sim::Fact& fact, session::Session& session);
  void note_commit(const sim::Fact& fact, const sim::ClusterView& view);

  Absence no_absence_;
  std::map<NodeId, std::deque<Absence>> absences_;
  std::map<NodeId, Candidacy> candidacies_;
  std::set<NodeId> timers_set_, campaigning_;
  std::map<std::uint64_t, std::uint64_t> lost_answers_;  // by client: the event of the last one
  struct {
    std::uint64_t event = 0;
    sim::Endpoint from{};
    NodeId to{};
    std::string_view type{};
  } arrival_;  // of the latest message
  NodeId sender_;
  std::map<std::pair<raft::Index, raft::Term>, LoggedWrite> writes_;
  std::map<NodeId, WalkBack> walks_;
  std::map<NodeId, std::uint64_t> lease_reads_;  // the event of the last read; 0: it used no lease
  raft::Index commit_;
  LoggedWrites by_users_;  // those that have taken effect, by index
  std::map<std::string, const LoggedWrite*> by_key_;
  std::map<std::string, std::optional<std::string>> values_;  // after all committed writes
  std::map<std::uint64_t, const LoggedWrite*> by_request_;
};

// True if the node has stored the entry, in its log or in its snapshot.
bool has_stored(const sim::ClusterView& view, NodeId node, analysis::EntryId entry);

}  // namespace story::points
