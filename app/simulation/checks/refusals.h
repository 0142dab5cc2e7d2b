// Finds a leader that does not go back when its appends are refused (paper 5.3). A round is a
// refusal that reaches the leader, after which the leader sends the same append again. Five rounds
// prove the mistake. From then on, each of the refusals is a difference.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/exchanges.h"

namespace check {

class Refusals {
 public:
  struct Refusal {
    sim::Position at{};
    Index previous{};  // the entry before those of the refused append
    std::optional<Index> next_before{}, next_after{};
  };
  // The refusals by one follower since its leader last went back.
  struct Stall {
    NodeId leader, follower;
    Term term;
    std::vector<Refusal> refusals;
    Source first;
    std::size_t ignored = 0;  // after so many of them, the leader has sent and not gone back
    Index repeated;           // the `previous` of the last rounds
    std::uint64_t rounds = 0;
    std::shared_ptr<const sim::Fact> proof;  // null until there are enough rounds
    sim::Position proven_at;
    Index proven_previous;
    bool went_back = false;
    // The follower has accepted an append after all. Some programs ignore the refusals of their
    // heartbeats, and go back only when they have new entries.
    bool caught_up = false;
  };

  // If a trace does not show the refusals arriving, some may have been lost.
  static std::uint64_t rounds_needed(const Reported& reported) {
    return reported.reply_arrivals ? 5 : 10;
  }

  // Takes an append or a snapshot that a leader sends.
  void sent(const Letter& request, const sim::Fact& fact, const sim::Position& at,
            const Reported& reported);
  // `fact` is the arrival of the refusal at the leader of the request's term.
  void refused(const Letter& request, const sim::Fact& fact, const sim::Position& at);
  void accepted(NodeId leader, NodeId follower, Term term, Index index);
  void see(const sim::NodeView& leader, const sim::Position& at);

  std::vector<const Stall*> proven() const;
  // Rises whenever add_to() would add something else.
  std::uint64_t changes() const { return changes_; }
  void add_to(std::vector<Difference>& list) const;

 private:
  struct Link {
    Stall stall;
    Index previous;               // of the last append
    std::uint64_t went_back = 0;  // the number of the last message with which it went back
    Index accepted;
    std::optional<Index> next;
    std::optional<sim::Instant> snapshot_sent;
  };

  Link& link_of(NodeId leader, NodeId follower, Term term);
  void end(Stall& stall);
  void go_back(Stall& stall);

  std::map<std::pair<NodeId, NodeId>, Link> links_;
  std::vector<Stall> ended_;  // only proven ones
  std::uint64_t changes_ = 0;
};

}  // namespace check
