// Tries everything that can happen within the bounds. The search is breadth first, so it finds a
// shortest schedule. The result is the same for any number of threads.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "app/checking/explore/question.h"
#include "app/checking/explore/world.h"
#include "app/simulation/checks/violation.h"

namespace explore {

// The progress of a search.
struct Survey {
  std::uint64_t depth = 0;    // all states within this many moves are known
  std::uint64_t states = 0;   // distinct states, ignoring node ids
  std::uint64_t waiting = 0;  // states that are not expanded yet
  std::uint64_t tried = 0;    // moves tried
  std::uint64_t bytes = 0;    // memory used
};

struct Limits {
  std::uint64_t threads = 1;
  std::uint64_t bytes = 4ull << 30;
  // Called several times a second. Return false to stop the search.
  std::function<bool(const Survey&)> more;
};

enum class End : std::uint8_t {
  kWhole,    // the search has tried everything
  kReached,  // the goal was reached
  kBroken,   // a property was violated
  kMemory,   // the search ran out of memory
  kStopped,  // Limits::more returned false
};

struct Outcome {
  End end = End::kWhole;
  Survey survey;
  std::optional<check::Property> broken;
  std::vector<Step> schedule;  // the moves to the violation or the goal
};

// Errors: kInvalidArgument if the search could need more than kMostEntries or kMostTerms.
Result<Outcome> search(const Question& question, const Limits& limits);

}  // namespace explore
