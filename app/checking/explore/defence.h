// The rules by which a correct core refuses what would break it: what `goal refused` asks for, and
// what saved the cluster when nothing breaks.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "raft/observer.h"

namespace explore {

enum class Defence : std::uint8_t {
  kOlderLog,       // no vote for a log that is older than the own
  kSecondVote,     // no second vote in a term
  kOldTermCommit,  // an entry of an older term is not committed by counting its copies
  kOlderTerm,      // what an older term says counts for nothing
  kPendingChange,  // one change of members at a time
  kPreviousEntry,  // entries are taken only behind the one that they follow
};

// "older-log", …
std::optional<Defence> defence_of(std::string_view name);
std::span<const std::string_view> defence_names();

// Nullopt: the event refuses nothing, or for another reason.
std::optional<Defence> defence_in(const raft::Event& event);

}  // namespace explore
