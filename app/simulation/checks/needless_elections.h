// Finds a follower that starts an election although its leader's messages keep arriving. The paper
// fixes no timeout, so this is only a suspicion.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/checks/exchanges.h"
#include "app/simulation/checks/watched_node.h"

namespace check {

class NeedlessElections {
 public:
  // Takes an append or a heartbeat of the node's term, or of a newer one.
  void heard(const Letter& request);
  // The node may have been asked to campaign. It gets a moment to do so.
  void excuse(const WatchedNode& node) {
    excused_until_ = {node.ran.millis + sim::ticks(2).millis};
  }
  // The leader has told the node to take over, which holds for the whole term.
  void told_to_take_over(Term term) { taking_over_ = term; }
  void see(const sim::NodeView& node, const sim::Position& at);
  // Call it after each event of the node, or each line.
  void judge(const WatchedNode& node, const sim::Position& now, const Reported& reported,
             Differences& found);

 private:
  struct Heard {
    sim::Position at{};
    NodeId leader{};
    Term term{};
    std::optional<std::uint64_t> elapsed_before{}, elapsed_after{};
  };

  bool kept_arriving(const WatchedNode& node, sim::Instant now, const Reported& reported) const;

  std::vector<Heard> heard_;  // the last three, at different instants
  std::optional<std::uint64_t> elapsed_;
  sim::Duration excused_until_;
  std::optional<Term> taking_over_;
};

}  // namespace check
