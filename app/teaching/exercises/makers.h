// The parts of the generator. Each maker tries once to make a problem with a wanted answer.
#pragma once

#include "app/teaching/exercises/problem.h"
#include "raft/rng.h"

namespace exercises {

struct Attempt {
  Problem problem;
  // If set, the right option stands first, and the generator mixes them.
  bool mixes = false;
  // The numbers that tell it from another problem with the same logs.
  std::vector<raft::Term> terms{};
  std::vector<std::uint64_t> others{};
};

struct Maker {
  std::size_t answers;  // `wanted` is below this
  std::optional<Attempt> (*attempt)(raft::Rng& rng, std::uint64_t level, std::size_t wanted);
};
Maker occur_maker();
Maker elect_maker();
Maker entry_maker();
Maker node_maker();

// about_logs.cc

// Asks which nodes can win. The right option stands first. Returns nullopt if too few options
// differ. REQUIRES: all nodes are up, and one lacks a majority. `wanted` is below 3.
std::optional<Problem> elect_problem(raft::Rng& rng, const drawn::Drawing& drawing,
                                     std::size_t wanted);

// chance.cc

inline std::size_t pick(raft::Rng& rng, std::size_t count) {
  return static_cast<std::size_t>(rng.below(count));
}

// std::shuffle differs between standard libraries.
template <class T>
void mix(raft::Rng& rng, std::vector<T>& items) {
  for (std::size_t left = items.size(); left > 1; --left)
    std::swap(items[left - 1], items[pick(rng, left)]);
}

// Logs that follow Log Matching and one leader per term, but that elections may not allow.
drawn::Drawing forked_logs(raft::Rng& rng, std::uint64_t level);
// Such logs if they can occur.
std::optional<drawn::Drawing> occurring_logs(raft::Rng& rng, std::uint64_t level);

}  // namespace exercises
