// The way of an entry, a request, an election or a snapshot: the few decisions of its thread that
// lead from its start to its end, and its setbacks.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/decisions/follow.h"

namespace decisions {

struct Way {
  struct Step {
    sim::Position at;
    words::Phrase label, clause;  // "n4 appends", and "n4 appends entry 4 (x=2)"
    std::uint64_t index = 0;      // of the latest entry that a node has appended on the way
  };
  std::vector<Step> steps;  // each is in a later event than the one before
  bool has_ended = false;
};

// Of several snapshots for one node, it takes the first that ends at or after the event `from`, or
// else the last. Errors: kNotFound, with what exists.
Result<Way> way_of(Reader& reader, const Thread& thread, std::uint64_t from = 0);

}  // namespace decisions
