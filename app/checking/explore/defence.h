// The rules under which a correct core refuses something unsafe. `goal refused` names one of them,
// and they explain why an attack on the cluster failed.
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

// "older-log", …
std::optional<Defence> defence_of(std::string_view name);
std::span<const std::string_view> defence_names();

// Returns the rule under which the event refuses something, or nullopt.
std::optional<Defence> defence_in(const raft::Event& event);

}  // namespace explore
