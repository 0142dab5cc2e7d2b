// What is worth telling of a run, and how it falls into bursts of activity.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/story/entry_lives.h"
#include "app/teaching/story/span.h"

namespace story {

// In the order of their weight.
enum class News : std::uint8_t {
  kSetting,  // any other command
  kRetry,
  kAnswer,  // to a user's request
  kRequest,
  kOther,  // a pause, a halt, an installed snapshot
  kRestart,
  kHeal,
  kCut,
  kCrash,
  kLeader,
  kOverwrite,
  kViolation,
};

struct Headline {
  News news = News::kSetting;
  sim::Position at{};  // after its event
  sim::Fact fact{};    // for a violation, `text` is the report of the check
  bool commanded = false;
  bool was_leader = false;
  bool ordered = false;       // kLeader: a command or a handover began its election, and no timer
  std::uint64_t request = 0;  // the request that is answered; 0: none
  check::Property property{};
  std::uint64_t newer = 0;  // kViolation: the request that shows the answer to be stale; 0: none
};

// One cause and its effects. It ends with the last effect that a picture shows.
struct Burst {
  Span span{};
  News news = News::kSetting;  // its weightiest
};

class Chronicle : public session::Listener {
 public:
  // Call begin() before the run, and finish() after it. Only then are the answers below complete.
  void begin(const sim::ClusterView& view) { lives_.begin(view); }
  void finish(session::Session& session);

  void on_fact(const sim::Fact& fact) override;
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  std::span<const Headline> headlines(const Span& span) const;
  // Granted and refused votes, without pre-votes.
  std::vector<const sim::Fact*> votes(const Span& span) const;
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
  void stir(const sim::Fact& fact, bool effect);
  void note_election(const sim::Fact& fact);
  void add_violations(session::Session& session);
  void find_bursts();

  std::vector<Headline> headlines_;
  std::vector<sim::Fact> votes_;
  std::vector<Burst> bursts_;
  std::vector<sim::Position> stirs_;
  std::vector<sim::Position> effects_;  // the stirs that keep a burst going
  std::set<raft::NodeId> leaders_, halted_, ordered_;
  std::map<raft::NodeId, std::map<raft::Term, std::uint64_t>> heard_;  // the event of each new term
  std::uint64_t machine_command_ = 0;  // the event of the last crash, restart, pause or resume
  EntryLives lives_;
};

}  // namespace story
