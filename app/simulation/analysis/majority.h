// What a majority is. A joint configuration needs one of its old voters, and one of its new voters.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include "app/simulation/analysis/nodes.h"
#include "raft/quorum.h"

namespace analysis {

// Returns how many of so many voters are a majority.
constexpr std::size_t majority_of(std::size_t voters) {
  return static_cast<std::size_t>(raft::majority_of(voters));
}

struct Count {
  std::size_t have = 0, of = 0;

  std::size_t need() const { return majority_of(of); }
  bool is_majority() const { return have >= need(); }
};

struct Tally {
  Count voters, outgoing;

  bool is_joint() const { return outgoing.of > 0; }
  bool is_majority() const {
    return voters.is_majority() && (!is_joint() || outgoing.is_majority());
  }
};

using Counts = std::function<bool(NodeId)>;
Tally tally(const raft::ConfState& members, const Counts& counts);
// The same with the members that `counter` knows. If a trace names none, every node is a voter.
Tally tally(const ClusterView& view, const NodeView& counter, const Counts& counts);

// A majority that is not reached. In a joint configuration, `voters` is the half that lacks it.
struct Shortfall {
  std::uint64_t have = 0, need = 0;
  Nodes voters;
  bool joint = false;
};
// Returns nullopt for a majority, and if no voters are known.
std::optional<Shortfall> shortfall(const raft::ConfState& members, const Counts& counts);

}  // namespace analysis
