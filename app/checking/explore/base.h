// The search counts indexes and terms from a base. So an index or a term fits in four bits, even
// when the search starts late in a long run.
#pragma once

#include "app/simulation/session/session.h"
#include "raft/types.h"

namespace explore {

struct Base {
  raft::Index index;          // up to here all logs are the same
  raft::Term term;            // lower than every term that the search uses
  std::uint64_t last = 0;     // where the longest log ends, counted from `index`
  std::uint64_t highest = 0;  // the highest term, counted from `term`
  // All nodes know all as voters, have undamaged logs, and have applied every change of members.
  bool all_vote = true;

  std::uint8_t of(raft::Index at) const {
    return at > index ? static_cast<std::uint8_t>(at.value - index.value) : std::uint8_t{0};
  }
  std::uint8_t of(raft::Term at) const {
    return at > term ? static_cast<std::uint8_t>(at.value - term.value) : std::uint8_t{0};
  }
};

// Computes the base for a search that starts from this run. Errors: kInvalidArgument if a node
// lacks entries that another node has compacted. REQUIRES: make_ready() was called.
Result<Base> base_of(session::Session& session);

}  // namespace explore
