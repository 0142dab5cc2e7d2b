// Makes one problem after another. No two differ only in the names of nodes or the numbers of
// terms, and the same seed gives the same problems on every system.
#pragma once

#include <map>
#include <set>
#include <string>

#include "app/teaching/exercises/problem.h"
#include "raft/rng.h"

namespace exercises {

inline constexpr std::uint64_t kLevels = 3;

class Generator {
 public:
  // REQUIRES: `level` is 1 to kLevels.
  Generator(std::uint64_t seed, std::uint64_t level) : rng_(seed, level), level_(level) {}

  // Returns nullopt if it finds no new problem of this kind.
  std::optional<Problem> next(Kind kind);

 private:
  // Returns each number below `count` once, in random order, and then begins again.
  std::size_t deal(const std::string& deck, std::size_t count);

  raft::Rng rng_;
  std::uint64_t level_;
  std::map<std::string, std::vector<std::size_t>> decks_;
  std::set<std::string> seen_;
};

}  // namespace exercises
