// What the finders of points remember of a run: its faults, elections, writes and messages. The
// analysis answers their questions about the present.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/session/session.h"
#include "app/teaching/story/points/point.h"

namespace story::points {

using raft::NodeId;
// Nullopt if the run has no such moment.
using CloseUp = std::optional<DecidingMoment>;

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
  CloseUp handover{};       // the message that has told the node to take over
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
  CloseUp first_misfit{};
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
  CloseUp carried{};    // the first append that a follower took
  CloseUp confirmed{};  // the first reply that told the leader of a copy
  CloseUp dropped{};    // the first append that was lost
  CloseUp mislaid{};    // the first append that was lost on an open link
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

  // Returns the message that the fact's node has just received.
  CloseUp cause_of(const sim::Fact& fact) const;
  // Return the last message of this type that has arrived there, and that agrees or refuses.
  CloseUp arrival(sim::Endpoint to, std::string_view type) const;
  CloseUp refusal(NodeId to, std::string_view type) const;
  // Returns the request for a vote or a pre-vote to which this is the reply.
  CloseUp ballot_for(const CloseUp& reply) const;
  // Returns the reply with which a majority has last confirmed a read at this leader.
  CloseUp confirmation_at(NodeId node) const;
  // Returns the last append that did not fit the node's log.
  CloseUp misfit_at(NodeId node) const;
  // Returns the latest search for a match in the node's log, or null.
  const WalkBack* walk_back_for(NodeId node) const;
  // True if the node's lease has confirmed its last read, and that was after the event.
  bool has_used_lease(NodeId node, std::uint64_t after) const;
  // Returns the last message from this node to another that was lost.
  CloseUp last_loss_from(NodeId node) const;
  // Returns the answer to this client that was lost last.
  CloseUp lost_answer(std::uint64_t client) const;
  // Returns the node's disk after its last crash.
  CloseUp disk_of(NodeId node) const;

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
  void note_message(const sim::Fact& fact);
  void note_refusal(const sim::Fact& fact);
  void note_role(const sim::Fact& fact, const sim::ClusterView& view);
  void note_append(const sim::Fact& fact, session::Session& session);
  void note_commit(const sim::Fact& fact, const sim::ClusterView& view);

  Absence no_absence_;
  std::map<NodeId, std::deque<Absence>> absences_;
  std::map<NodeId, Candidacy> candidacies_;
  std::set<NodeId> timers_set_, campaigning_;
  std::map<std::uint64_t, CloseUp> in_flight_, lost_answers_;  // by message, and by client
  std::map<std::tuple<sim::Endpoint, std::string_view, bool>, CloseUp> arrivals_;
  std::map<std::pair<NodeId, NodeId>, CloseUp> ballots_;  // by candidate and voter
  CloseUp last_arrival_;
  std::uint64_t last_arrival_event_ = 0;
  std::map<NodeId, CloseUp> disks_, misfits_, confirmations_, losses_;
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
