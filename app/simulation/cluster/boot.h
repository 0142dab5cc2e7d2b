// A drawn state that a node boots from: the header line `boot`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/result.h"
#include "raft/types.h"

namespace sim {

inline constexpr std::uint64_t kMostBootEntries = 100;
inline constexpr std::uint64_t kHighestBootTerm = 1000;

struct Boot {
  raft::NodeId node;
  std::vector<raft::Term> log{};
  std::optional<raft::Term> term{};    // by default the highest term in any node's log
  std::optional<raft::NodeId> vote{};  // for its default, see vote_at_boot()
  raft::Index commit{};
  bool operator==(const Boot&) const = default;
};

// Returns the node's state with its term filled in. A node without a line has an empty log.
Boot boot_of(const std::vector<Boot>& boots, raft::NodeId node);

// Without a drawn vote a node has none. But if its term has had a leader, and another node could
// still campaign in that term, it has voted for that leader. Else the term could get a second one.
raft::NodeId vote_at_boot(const std::vector<Boot>& boots, raft::NodeId node);

// Checks that the line fits a cluster of that size. Whether Raft can reach such a state is left to
// app/checking/drawn. Errors: kInvalidArgument.
Status check_boot(const Boot& boot, std::uint64_t nodes);

// The drawn entry 5:3 is `put k5 t3`, so the stores differ when the logs do.
struct DrawnPut {
  std::string key, value;
};
DrawnPut drawn_put(raft::Index index, raft::Term term);

}  // namespace sim
