// Lists the pairs of small logs that two nodes can have, and leads two nodes to such a pair.
#pragma once

#include <cstddef>
#include <vector>

#include "app/addons/own_raft/small_cases/cluster.h"
#include "app/addons/own_raft/small_cases/group.h"

namespace small_cases {

// The third node gets none of the small logs, and so can vote for either of the others.
inline constexpr raft::NodeId kReceiver = kN1, kSender = kN2, kThird = kN3;

struct LogPair {
  // The term of each entry, from 1 to 3. In a run, only the order of the terms is the same.
  std::vector<int> receiver{};
  std::vector<int> sender{};
  std::size_t committed = 0;  // how many of the common entries both know to be committed

  std::size_t common() const;
  std::size_t size() const { return receiver.size() + sender.size(); }
  // Compares the two terms at this index, as order_of() does. A missing entry has term 0.
  int order_at(std::size_t index) const;
};

// Returns -1, 0 or 1.
template <class Number>
int order_of(Number a, Number b) {
  return static_cast<int>(a > b) - static_cast<int>(a < b);
}

// The pairs of up to four entries each that obey Log Matching (§5.3), smallest first. By default
// it returns one for each way in which their lengths and terms compare.
std::vector<LogPair> log_pairs(Depth depth);

// Elects a leader for each term, and lets it pass on only the common entries. The messages with
// its other entries stay in flight.
void arrange(Cluster& cluster, const LogPair& pair);

}  // namespace small_cases
