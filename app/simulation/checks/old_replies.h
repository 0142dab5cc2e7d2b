// Finds the cause of a wrong majority or `match` if it is a reply of an older term. It accuses
// nobody: it only rewords what another rule has found in the same event.
#pragma once

#include <cstdint>
#include <optional>

#include "app/simulation/checks/exchanges.h"
#include "app/simulation/checks/watched_node.h"

namespace check {

class OldReplies {
 public:
  // Takes each reply that reaches a node.
  void received(const WatchedNode& node, const Said& reply, const sim::Position& at);
  // Call it after each event, when the other rules have added their differences.
  void explain(Differences& found);

 private:
  struct Arrival {
    Said reply{};
    Term nodes_term{};
    std::uint64_t event = 0;
  };
  std::optional<Arrival> latest_;
};

// True for a difference that OldReplies has reworded.
bool is_about_old_reply(const Difference& difference);

}  // namespace check
