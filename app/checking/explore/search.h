// Tries everything that can happen within bounds, breadth first: what it finds is a shortest
// schedule. The result is the same for any number of threads.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/question.h"
#include "app/checking/explore/world.h"

namespace explore {

// How far a search has come.
struct Survey {
  std::uint64_t depth = 0;    // moves from the start; all that can be reached by so many is known
  std::uint64_t states = 0;   // that differ in more than the names of nodes
  std::uint64_t waiting = 0;  // of them, from which it has not gone on yet
  std::uint64_t tried = 0;    // moves
  std::uint64_t bytes = 0;    // of memory
};

struct Limits {
  std::uint64_t threads = 1;
  std::uint64_t bytes = 4ull << 30;
  // Asked several times a second; false ends the search.
  std::function<bool(const Survey&)> more;
};

enum class End : std::uint8_t {
  kWhole,    // nothing is left to try
  kReached,  // what was looked for holds
  kBroken,   // a property was violated
  kMemory,   // there is no room for more
  kStopped,  // somebody had enough
};

struct Outcome {
  End end = End::kWhole;
  Survey survey;
  std::optional<check::Property> broken;
  std::vector<Step> schedule;  // that breaks it, or leads to what was looked for
};

// Errors: kInvalidArgument: what it is to begin with is too large for the bounds.
Result<Outcome> search(const Question& question, const Limits& limits);

}  // namespace explore
