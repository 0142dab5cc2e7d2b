// From where a search counts entries and terms, so that small numbers are enough for runs that have
// come far.
#pragma once

#include "app/simulation/session/session.h"
#include "raft/types.h"

namespace explore {

struct Base {
  raft::Index index;          // up to here all logs are the same
  raft::Term term;            // below all terms that matter
  std::uint64_t last = 0;     // where the longest log ends, counted from `index`
  std::uint64_t highest = 0;  // term, counted from `term`

  std::uint8_t of(raft::Index at) const {
    return at > index ? static_cast<std::uint8_t>(at.value - index.value) : std::uint8_t{0};
  }
  std::uint8_t of(raft::Term at) const {
    return at > term ? static_cast<std::uint8_t>(at.value - term.value) : std::uint8_t{0};
  }
};

// Errors: kInvalidArgument, a sentence that says what is too far apart. REQUIRES: make_ready().
Result<Base> base_of(session::Session& session);

}  // namespace explore
