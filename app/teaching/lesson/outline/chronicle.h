// What is worth telling of a run, and how it falls into bursts of activity.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <memory>
#include "app/simulation/analysis/entry_lives.h"
#include "app/simulation/session/milestones.h"
#include "app/teaching/lesson/outline/span.h"

namespace story {

using analysis::EntryLives;
using analysis::Life;

// The kinds of steps. A step that has several takes its title from the last kind.
enum class News : std::uint8_t {
  kSetting,  // any other command
  kBusy,     // the first writes of a workload have succeeded
  kRequest,
  kHeal,
  kRestart,  // or a node resumes
  kCut,
  kCrash,   // or a node pauses or halts
  kAnswer,  // to a user's request
  kCaughtUp,
  kCompacted,
  kMembers,
  kHandover,  // a leader tells a node to take over, for the first time
  kNoWinner,  // an election that the candidate does not win
  kStepDown,
  kInherited,     // a leader commits a write of an older term
  kSnapshotSent,  // for the first time
  kSnapshot,
  kLeader,
  kOverwrite,
  kViolation,
};

struct Headline {
  News news = News::kSetting;
  sim::Position at{};  // after its event
  // For a violation, `text` is the report of the check. For kNoWinner it is the candidate's change
  // of role, and for kInherited `entries` has the write. `drop` and `deliver` name their message.
  sim::Fact fact{};
  bool commanded = false;
  bool was_leader = false;
  bool ordered = false;       // kLeader: a command or a handover began its election, and no timer
  raft::NodeId refuser{};     // kSetting: the node that has refused the command
  std::uint64_t request = 0;  // the request that is answered; 0: none
  check::Property property{};
  std::optional<raft::Reason> refusal{};  // kNoWinner: why a voter has refused the candidate
  std::uint64_t newer = 0;  // kViolation: the request that shows the answer to be stale; 0: none
  std::shared_ptr<const sim::Command> command{};  // null unless it is `commanded`

  template <class... Kinds>
  bool is() const {
    return command != nullptr && sim::is_one_of<Kinds...>(*command);
  }
  // Returns null unless the headline is a command of this kind.
  template <class Kind>
  const Kind* as() const {
    return command == nullptr ? nullptr : std::get_if<Kind>(command.get());
  }
  bool is_write() const {
    return is<sim::Request>() && sim::is_write(as<sim::Request>()->operation);
  }
};

// One point of the story: a cause and its effect. It ends when a picture shows the effect.
struct Burst {
  Span span{};
  News news = News::kSetting;  // its weightiest
  sim::Position point{};       // its last headline
};

// A change of a log or of a commit index, or a message that a picture should show.
struct Effect {
  enum class Kind : std::uint8_t { kOther, kLeaderCommits, kRetry, kVoteRefused };
  sim::Position at{};
  Kind kind = Kind::kOther;
};

// What a leader has decided: a commit, the answer to a read, a write that it does not take, or a
// step back in a follower's log.
struct LeaderDecision {
  std::uint64_t event = 0;
  raft::NodeId node{};
  raft::Term term{};
  raft::Event core{};
};

class Chronicle : public session::Listener {
 public:
  Chronicle();
  // Call begin() before the run, and finish() after it. Only then are the answers below complete.
  void begin(const sim::ClusterView& view) { lives_.begin(view); }
  void finish(session::Session& session);
  void call_each_tick(std::function<void(std::uint64_t)> call) { on_tick_ = std::move(call); }
  // Takes the command that has just run out of the news, unless a node has acted on it.
  void forget_command(const sim::Position& at);

  void on_fact(const sim::Fact& fact) override;
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  std::span<const Headline> headlines(const Span& span) const;
  // Changes of role, and granted and refused votes and pre-votes.
  std::span<const sim::Fact> ballots(const Span& span) const;
  // Returns those after the event `after`, up to the event `through`.
  std::span<const LeaderDecision> decisions(std::uint64_t after, std::uint64_t through) const;
  // True if the client has sent the request again after a timeout.
  bool has_retried(std::uint64_t request, const sim::Position& by) const;
  const sim::Position& end() const { return end_; }
  const std::vector<Burst>& bursts() const { return bursts_; }
  const EntryLives& lives() const { return lives_; }
  // Null if the run violates nothing.
  const Headline* first_violation() const;
  // True if by then the node has received a message of this term or of a later one.
  bool has_heard(raft::NodeId node, raft::Term term, const sim::Position& by) const;
  // True if a role, a log or a commit index changes.
  bool stirs(const Span& span) const;
  // The long stretches in which only timers and heartbeats run, less a tick at each end.
  std::vector<std::pair<sim::Instant, sim::Instant>> lulls(const Span& span) const;

 private:
  void add(News news, const sim::Fact& fact);
  void stir(const sim::Fact& fact);
  void note_machine(const sim::Fact& fact, std::optional<session::MilestoneKind> turn);
  void note_log(const sim::Fact& fact, std::optional<session::MilestoneKind> turn);
  void note_message(const sim::Fact& fact);
  void note_client(const sim::Fact& fact, std::optional<session::MilestoneKind> turn);
  void note_election(const sim::Fact& fact, std::optional<session::MilestoneKind> turn);
  void add_violations(session::Session& session);

  std::vector<Headline> headlines_;
  std::vector<Headline> orders_;  // snapshots and orders to take over, also those without effect
  std::vector<sim::Fact> ballots_;
  std::vector<LeaderDecision> decisions_;
  std::vector<Burst> bursts_;
  std::vector<sim::Position> stirs_;
  std::vector<Effect> effects_;
  std::vector<sim::Position> beats_;                // an event of each tick
  std::map<std::uint64_t, std::uint64_t> retries_;  // by request: the event of its first retry
  std::map<raft::NodeId, std::uint64_t> returns_;   // the event of each node's last start
  std::uint64_t last_heal_ = 0;
  raft::Index changed_{};  // the newest change of members
  session::Turns turns_;
  bool was_leader_ = false;  // the node of the current fact, before it
  sim::Position end_{};
  std::set<raft::NodeId> halted_, ordered_;
  std::map<raft::NodeId, std::map<raft::Term, std::uint64_t>> heard_;  // the event of each new term
  std::uint64_t machine_command_ = 0;  // the event of the last crash, restart, pause or resume
  EntryLives lives_;
  std::function<void(std::uint64_t)> on_tick_;
};

}  // namespace story
