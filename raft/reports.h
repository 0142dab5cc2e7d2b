// Everything that the core reports to its observer, each by one call: report().vote_granted(…).
// The rules of Raft stay readable that way. A report changes nothing in the core. It becomes an
// Event, a Step, or both (observer.h).
#pragma once

#include <cstdint>
#include <vector>

#include "raft/raft.h"

namespace raft {

class Reports {
 public:
  explicit Reports(const Raft& core) : core_(core) {}

  // --- Any message
  void halted() const;
  void higher_term(const Message& message) const;
  void older_term_ignored(const Message& message, bool request) const;
  void older_term_refused(const Message& request) const;

  // --- Elections
  void term_changed(Reason reason, NodeId because_of) const;
  void role_changed(Reason reason, NodeId because_of) const;
  void became_follower() const;
  void became_pre_candidate() const;
  void became_candidate() const;
  void became_leader() const;
  void election_starts() const;
  void may_not_lead() const;
  void must_apply_change_first() const;
  void vote_requested(const Message& request) const;
  void lease_blocks(const Message& request) const;
  void about_to_vote(const Message& request) const;
  void vote_granted(const Message& request) const;
  void vote_refused(const Message& request, Reason reason) const;
  void vote_reply_ignored(const Message& reply) const;
  void vote_reply_received(const Message& reply) const;
  void vote_counted(const Message& reply, bool pre_vote) const;

  // --- A follower
  void append_below_commit(const Message& append) const;
  void append_refused(const Message& append) const;
  void conflict_removed(const Entry& theirs, Term own, NodeId leader) const;
  void cut_by_mistake(Index first, Term its_term) const;
  void appended_from(NodeId leader, Index first) const;
  void committed_by(NodeId peer, Reason reason, Index before) const;
  void snapshot_ignored(const Message& message, Reason reason) const;
  void about_to_restore(const Message& message) const;
  void restored(const Message& message) const;
  void snapshot_handled(const Message& message, bool installed) const;

  // --- A leader
  void proposal_dropped(Reason reason) const;
  void no_leader_for_proposal() const;
  void appended_own() const;
  void quorum_inactive() const;
  void reply_ignored(const Message& reply) const;
  void match_raised(NodeId peer, const Progress& progress) const;
  void refusal_received(const Message& refusal) const;
  void refusal_ignored(const Message& refusal) const;
  void next_lowered(NodeId peer, const Progress& progress) const;
  void progress_lowered(const Message& refusal, const Progress& progress, Reason reason) const;
  void commit_held(Index majority, Reason reason) const;
  void committed_by_majority(Index before) const;
  void about_to_send_snapshot(NodeId peer, const Progress& progress,
                              const Snapshot& snapshot) const;
  void snapshot_sent(NodeId peer, const Progress& progress, Index index) const;
  void snapshot_recovered(NodeId peer, const Progress& progress) const;
  void unreachable(NodeId peer, const Progress& progress) const;

  // --- Members, transfers and reads
  void change_refused(const ConfChange& change, EntryType type, Reason reason,
                      const char* etcds_words) const;
  void members_changed() const;
  void left_joint() const;
  void transfer_refused(NodeId to, Reason reason) const;
  void transfer_started() const;
  void transfer_aborted(NodeId to, Reason reason) const;
  void timeout_now_at_once() const;
  void timeout_now_received(const Message& message) const;
  void forgets_leader() const;
  void forget_refused() const;
  void read_confirmed(Index index, bool on_lease) const;

  // --- The disk
  void durable() const;
  void write_of_older_term(const ReadyId& write) const;
  void write_missing(const ReadyId& write) const;
  void write_replaced(const ReadyId& write) const;

 private:
  void event(const Event& event) const;
  void step(Step step) const;
  std::uint16_t count_votes(bool granted) const;
  std::vector<NodeId> holders_of(Index index) const;
  VoteCount count_among_voters(const std::vector<NodeId>& counted) const;

  const Raft& core_;
};

inline Reports Raft::report() const { return Reports(*this); }

}  // namespace raft
