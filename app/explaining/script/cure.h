// The options that may remove a surprise. A replay shows whether one does.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace script {

enum class Cure : std::uint8_t { kPreVote, kCheckQuorum, kBoth };

// Returns the names of the options that the cure switches on.
inline std::vector<std::string> options_of(Cure cure) {
  if (cure == Cure::kBoth) return {"pre-vote", "check-quorum"};
  return {cure == Cure::kPreVote ? "pre-vote" : "check-quorum"};
}

}  // namespace script
