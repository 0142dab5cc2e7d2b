// Makes one problem after another. No two differ only in the names of nodes or the numbers of
// terms, and the same seed gives the same problems on every system.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "app/teaching/exercises/problem.h"
#include "raft/result.h"
#include "raft/rng.h"

namespace exercises {

inline constexpr std::uint64_t kLevels = 3;
// "Three or four nodes"
words::Phrase level_words(std::uint64_t level);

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

// The wishes for a set of problems. The same wishes give the same set.
struct Order {
  std::uint64_t count = 40, seed = 1, level = 2;
  std::vector<Kind> kinds{Kind::kOccur, Kind::kElect, Kind::kEntry, Kind::kNode};
};
// The command that makes this set.
std::string command_for(const Order& order);
// Calls `made` with the number of problems so far. Errors: kInvalidArgument if the level has too
// few different problems.
Result<std::vector<Problem>> make_problems(const Order& order,
                                           const std::function<void(std::size_t)>& made = {});

}  // namespace exercises
