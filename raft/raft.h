// The consensus algorithm of one member (paper figure 2, thesis chapters 3, 4, 6 and 9). It takes
// ticks, messages and proposals, and produces messages and work for the disk. Callers use RawNode;
// only tests of single rules use this class directly. Each topic has its own file:
//
//   raft.cc             ticks, term checks, dispatch of messages
//   raft_check.cc       messages that no correct member sends
//   raft_election.cc    roles, campaigns, votes
//   raft_follower.cc    how a follower handles AppendEntries, heartbeats and snapshots
//   raft_leader.cc      proposals, heartbeats, the commit rule, followers' replies
//   raft_replication.cc sending entries and snapshots to followers
//   raft_membership.cc  proposing and applying membership changes
//   raft_transfer.cc    handing leadership over, forgetting a leader
//   raft_read.cc        reads without the log: ReadIndex and lease
//   raft_ready.cc       building each Ready, and the caller's reports on it
//   reports.cc          what the observer learns of all this
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/config.h"
#include "raft/membership.h"
#include "raft/message.h"
#include "raft/observer.h"
#include "raft/quorum.h"
#include "raft/raft_log.h"
#include "raft/raw_node.h"
#include "raft/read_index.h"
#include "raft/rule_check.h"

namespace raft {

class Reports;

class Raft {
 public:
  Raft(const Config& config, RaftLog log, ConfState members, const HardState& hard_state,
       Observer* observer, LogEnd applied = {});
  // Copies the core. `storage` must have the same content as the storage of `other`.
  Raft(const Raft& other, const Storage& storage, Observer* observer);

  void tick();
  Status campaign();
  Status propose(EntryType type, std::string data);
  Status step(const Message& message);
  // Handles a message from this node to itself. See RawNode::step_own().
  void step_own(const Message& message);
  Status propose_conf_change(const ConfChange& change, bool first_version);
  Result<ConfState> apply_conf_change(const ConfChange& change);
  Status read_index(std::string context, std::optional<ReadMode> mode = std::nullopt);
  Status transfer_leader(NodeId to);
  Status forget_leader();
  void report_unreachable(NodeId peer);
  void report_snapshot(NodeId peer, bool delivered);

  // The transitions of the paper's figure 4. In a running node only ticks and messages cause them.
  void become_follower(Term term, NodeId leader, Reason reason, NodeId because_of);
  void become_pre_candidate(Reason reason);
  void become_candidate(Reason reason);
  void become_leader();

  bool has_ready() const;
  void ready(Ready& out);
  Ready ready() {
    Ready out;
    ready(out);
    return out;
  }
  void persisted(const ReadyId& id);
  void applied(Index index);

  void set_timer(std::uint64_t ticks) { timer_.limit = timer_.elapsed + ticks; }
  void set_timer_limit(std::uint64_t ticks) { timer_.limit = ticks; }
  void set_may_lead(bool may_lead, Reason reason);
  void reconfigure(const Config& config);
  void watch(RuleWatcher* watcher) { watcher_ = watcher; }

  const Config& config() const { return config_; }
  Role role() const { return role_; }
  Term term() const { return term_; }
  NodeId vote() const { return vote_; }
  NodeId leader() const { return leader_; }
  const RaftLog& log() const { return log_; }
  const ConfState& members() const { return members_; }
  const Votes& votes() const { return votes_; }
  const ProgressMap& progress() const { return progress_; }
  Progress* mutable_progress(NodeId peer) { return find_progress(progress_, peer); }
  NodeId transferee() const { return transferee_; }
  const Timer& timer() const { return timer_; }
  // Why set_may_lead() bars this member. kNone if it does not.
  Reason barred_by() const { return may_lead_ ? Reason::kNone : may_not_lead_because_; }
  bool holds_lease() const;
  // The ticks since this leader sent the newest heartbeat that a majority has answered.
  std::optional<std::uint64_t> lease_age() const {
    return lease_.age(members_, config_.id, ticks_);
  }
  // True if this member knows of a committed entry that its log lacks. It cannot win an election.
  bool lacks_committed() const;
  const char* halted() const { return halted_; }
  NodeStatus status() const;
  void status(NodeStatus& out) const;

 private:
  friend class ConductWriter;  // conduct.cc
  friend class Reports;
  enum class Campaign { kPreElection, kElection, kTransfer };

  // A Ready that the caller has not yet reported as durable.
  struct Outstanding {
    ReadyId id;
    std::size_t to_self = 0;  // how many messages in to_self_ wait for this Ready
    bool stores_vote = false;
  };

  // True if this deliberate mistake is switched on (mistakes.h).
  bool wrong(Mistake mistake) const { return config_.mistakes.has(mistake); }

  bool etcd() const { return config_.dialect == Dialect::kEtcd; }
  bool figure_2() const { return config_.dialect == Dialect::kFigure2; }

  Reports report() const;  // reports.h
  // These two mark a rule, so that Step can show it (rule_check.h). asks() returns `answer`.
  bool asks(Rule rule, bool answer, Subject subject = {}) const {
    if (watcher_ != nullptr) [[unlikely]]
      tell_watcher(rule, answer, subject);
    return answer;
  }
  void does(Rule rule, Subject subject = {}) const { asks(rule, true, subject); }
  [[gnu::cold, gnu::noinline]] void tell_watcher(Rule rule, bool answer, Subject subject) const;

  // --- raft.cc
  void halt(const char* reason);
  void follow_dialect();
  // The part of the state that the caller stores.
  HardState hard_state() const { return {term_, vote_, etcd() ? log_.committed() : Index{}}; }
  // Queues a message. Fills in the sender and the term if they are missing.
  void send(Message&& message);
  std::vector<Message>& outbox_of(MessageType type, NodeId to);
  bool waits_for_sync(MessageType type) const;
  // reset_timer() draws a new limit for the election timer. rewind_timer() keeps the limit, unless
  // election_tick has changed since it was drawn.
  void reset_timer();
  void rewind_timer() {
    timer_.elapsed = 0;
    if (limit_is_outdated_) [[unlikely]]
      reset_timer();
  }
  void tick_as_leader();
  bool promotable() const;
  // Compares the message's term with this node's term (paper section 5.1). Returns true if the
  // message should still be handled.
  bool check_term(const Message& message);
  bool check_higher_term(const Message& message);
  void take_term(const Message& message);
  void handle_older_term(const Message& message);
  bool must_answer_older_term(const Message& message) const;
  bool can_spread_term(NodeId peer) const;
  void reject_older_term(const Message& request);
  bool leader_lease_holds() const;
  Status step_in_role(const Message& message);

  // --- raft_check.cc
  // Returns the error with which step() refuses the message, if it does.
  Status check_message(const Message& message) const;
  const char* fault_of(const Message& message) const;

  // --- raft_election.cc
  void reset(Term term, bool restart_timer = true);
  void set_role(Role role, Reason reason, NodeId because_of);
  Status hup(Reason reason, Campaign kind);
  Campaign usual_campaign() const {
    return config_.pre_vote ? Campaign::kPreElection : Campaign::kElection;
  }
  void start_campaign(Campaign kind, Reason reason);
  void handle_vote_request(const Message& request);
  bool is_free_to_vote(const Message& request) const;
  void grant_vote(const Message& request);
  void refuse_vote(const Message& request, Reason reason);
  void send_vote_refusal(const Message& request, Context context = {});
  void handle_vote_reply(const Message& message);

  // --- raft_follower.cc
  void handle_leaders_request(const Message& request);
  void follow(const Message& message);
  void handle_append(const Message& append);
  std::span<const EntryPtr> new_entries(const Message& append) const;
  void remove_conflict(const Entry& theirs, NodeId leader);
  void append_from_leader(std::span<const EntryPtr> entries, NodeId leader);
  void commit_from_leader(Index commit, NodeId leader);
  void acknowledge(NodeId leader, Index index);
  void acknowledge(const Message& append, Index index);
  void accept_committed(const Message& append);
  void refuse_append(const Message& append);
  void roll_back_and_retry(const Message& append);
  void cut_after(Index kept);
  void handle_heartbeat(const Message& heartbeat);
  void handle_snapshot(const Message& message);
  bool restore(const Message& message);

  // --- raft_leader.cc
  Status handle_proposal(const Message& message);
  Status drop_proposal(Reason reason, const char* text);
  // If this leader takes no proposals now, reports that to the observer and returns kUnavailable.
  Status may_propose();
  bool exceeds_uncommitted(std::uint64_t bytes) const;
  void append_own(EntryType type, std::string data);
  void count_own_copy(Index index);
  void broadcast_heartbeat(std::uint64_t read);
  void check_quorum();
  bool maybe_commit();
  bool hold_commit(Index majority, Reason reason);
  void handle_reply(const Message& reply);
  void handle_append_reply(const Message& message, Progress& peer);
  void go_on_with(NodeId follower, Progress& peer, Index acked);
  void pipeline_after(const Message& message, Progress& peer, bool news);
  void handle_append_refusal(const Message& message, Progress& peer);
  void handle_heartbeat_reply(const Message& message, Progress& peer);

  // --- raft_replication.cc
  InflightLimits inflight_limits(const Progress& peer) const {
    const std::uint64_t most = config_.max_inflight_messages;
    return {peer.window == 0 ? most : std::min(peer.window, most), config_.max_inflight_bytes};
  }
  void broadcast_append();
  void repeat_appends();
  void ask_for_snapshot_again();
  void owe_append(NodeId to, Progress& peer, bool even_if_empty);
  // True if send_append() has something to send, including a snapshot that is not ready yet.
  bool append_sendable(const Progress& peer, bool even_if_empty) const;
  bool send_append(NodeId to, Progress& peer, bool even_if_empty);
  bool send_snapshot(NodeId to, Progress& peer);
  // Sends appends until the limit for appends in flight is reached or no entry is left.
  void send_all(NodeId to, Progress& peer);
  void flush_appends();

  // --- raft_membership.cc
  void load_members(ConfState members);
  ConfState switch_to(Membership membership);
  // Returns true, and reports the reason, if the change may not be appended now. `before` is the
  // entry that has to be applied first.
  bool refuse_change(const ConfChange& change, EntryType type, Index before) const;
  void confirm_reads_again();
  void leave_joint_if_due();
  void commit_older_change();
  // Adds this member's commit index to a message (Config::votes_carry_commit).
  Message with_commit(Message message) const;
  void learn_of_commit(const Message& message);
  void learn_of_change(const Message& message);
  void learn_from_damaged(const Message& reply);
  void learn_of_missed_commit(NodeId from, LogEnd commit);
  bool leader_may_miss_change(const Message& append) const;

  // --- raft_transfer.cc
  void handle_transfer(NodeId to);
  void send_timeout_now(NodeId to);
  void abort_transfer(Reason reason);
  // Aborts the transfer, and goes on as leader.
  void give_up_transfer(Reason reason);

  // --- raft_read.cc
  void handle_read_index(const Message& message, ReadMode mode);
  void start_read(Message request, ReadMode mode);
  void read_with_others(Message request, ReadMode mode);
  bool answer_if_alone(const Message& request);
  void release_held_reads();
  void answer_reads(const std::vector<ReadQueue::Read>& confirmed);
  void confirm_reads(NodeId from, std::uint64_t number);
  void answer_read(const Message& request, Index index, bool on_lease = false);
  // True if the leader tracks its lease. This does not depend on Config::read_mode, since a single
  // read may still ask for kLease.
  bool lease_from_answers() const { return config_.check_quorum && config_.lease_from_answers; }
  // True if each heartbeat reply of this node is a promise not to help elect another leader.
  bool owes_lease() const {
    if (wrong(Mistake::kNewLeaderIgnoresLease)) return false;
    return lease_from_answers();
  }
  std::uint64_t lease_owed() const;
  bool committed_in_own_term() const { return log_.term_or_zero(log_.committed()) == term_; }

  // --- raft_ready.cc
  void stable(const ReadyId& id);
  bool append_due() const;

  Config config_;
  Observer* observer_;              // may be null; not owned
  RuleWatcher* watcher_ = nullptr;  // likewise
  RaftLog log_;
  ConfState members_;
  Term term_;
  NodeId vote_;
  LogEnd applied_at_start_;  // InitialState::applied
  NodeId leader_;
  Role role_ = Role::kFollower;
  Timer timer_;
  bool limit_is_outdated_ = false;  // election_tick has changed since timer_.limit was drawn
  std::uint64_t heartbeat_elapsed_ = 0;
  Votes votes_;
  ProgressMap progress_;
  Index held_;            // the last index for which kCommitHeld was reported in this term
  NodeId transferee_;     // the target of a leadership transfer; 0: none
  Index pending_change_;  // a new membership change must wait until this entry is applied
  std::uint64_t uncommitted_bytes_ = 0;  // the size of the commands that are not applied yet
  ReadQueue reads_;
  Lease lease_;
  // True once this leader has sent TimeoutNow. The target may still win after the transfer is
  // aborted, so the leader must not use its lease for the rest of the term.
  bool lease_given_up_ = false;
  std::uint64_t may_commit_at_ = 0;           // a leader commits nothing before this tick
  std::uint64_t ticks_ = 0;                   // ticks since this core started
  bool restarted_ = false;                    // the stored term was above 0 at the start
  std::optional<std::uint64_t> answered_at_;  // tick of the last heartbeat reply
  Term durable_term_;
  // The highest commit that a node outside the voters has reported. Its term is 0 if unknown.
  LogEnd missed_commit_;
  // Reads that wait until this leader has committed an entry of its own term.
  std::vector<std::pair<Message, ReadMode>> held_reads_;
  std::vector<ReadState> read_states_;
  const char* halted_ = nullptr;
  bool may_lead_ = true;
  unsigned stalls_ = 0;  // how often a stalled disk has ended its office since it last followed
  Reason may_not_lead_because_ = Reason::kNone;

  std::vector<Message> messages_;             // may be sent at once
  std::vector<Message> messages_after_sync_;  // must wait for the next Ready's write
  // The node's messages to itself: its own vote, and acknowledgements of its own entries. They
  // count only once that vote or those entries are durable. The first to_self_taken_ of them belong
  // to outstanding Readies, in order.
  std::vector<Message> to_self_;
  std::size_t to_self_taken_ = 0;
  std::vector<Outstanding> outstanding_;  // oldest first; seldom more than a few
  std::uint64_t next_ready_ = 1;
  SoftState told_soft_state_;
  HardState told_hard_state_;
};

}  // namespace raft
