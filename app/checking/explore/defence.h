// The rules by which a correct core refuses something unsafe. A puzzle's `goal refused RULE` asks
// the player to trigger one. Puzzles also name these rules to explain why a move did no harm.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "raft/observer.h"

namespace explore {

enum class Defence : std::uint8_t {
  kOlderLog,       // no vote for a candidate whose log is less up-to-date
  kSecondVote,     // no second vote in a term
  kOldTermCommit,  // an entry of an older term is not committed by counting its copies
  kOlderTerm,      // messages from an older term are ignored
  kPendingChange,  // one membership change at a time
  kPreviousEntry,  // an append needs a matching previous entry
};

// Finds a rule by its name in puzzles, such as "older-log".
std::optional<Defence> defence_of(std::string_view name);
std::span<const std::string_view> defence_names();

// If the event reports a refusal, returns the rule that the core applied.
std::optional<Defence> defence_in(const raft::Event& event);

}  // namespace explore
