// How much a search looks at. What is not bounded here is tried in every order: each message may
// arrive at any time, or never.
#pragma once

#include <cstdint>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/defence.h"
#include "raft/mistakes.h"

namespace explore {

// A bit for each property.
using Properties = std::uint16_t;
inline constexpr Properties kEveryProperty = (1u << check::kProperties) - 1;
constexpr Properties only(check::Property property) {
  return static_cast<Properties>(1u << static_cast<unsigned>(property));
}

inline constexpr std::uint64_t kMostNodes = 5;
inline constexpr std::uint64_t kMostTerms = 7;
inline constexpr std::uint64_t kMostEntries = 12;
inline constexpr std::uint64_t kMostOfAKind = 9;  // crashes, duplicates, …
inline constexpr std::uint64_t kMostReads = 4;

struct Bounds {
  std::uint64_t nodes = 3;
  std::uint64_t terms = 2;      // the highest that a campaign begins
  std::uint64_t campaigns = 0;  // in all; 0: as many as the terms allow
  std::uint64_t entries = 2;    // of a log, those included with which leaders open their terms
  std::uint64_t writes = kMostEntries;  // of clients, in all; so many are no limit
  std::uint64_t crashes = 1;            // each with a restart right behind it
  std::uint64_t duplicates = 0;         // messages that arrive and stay under way
  std::uint64_t changes = 0;            // of members: a voter goes, or comes back
  std::uint64_t transfers = 0;          // a leader hands over to another member
  std::uint64_t compactions = 0;        // of the log, by a leader's word
  std::uint64_t reads = 0;              // a leader is asked for a read index
  bool pre_vote = false;
  bool single_entries = false;       // no append carries more than one entry
  bool sure_disks = false;           // every write is durable at once, also while nodes may crash
  bool lost_disks = false;           // a crash takes the disk along
  bool each_sync = false;            // a write that becomes durable is always a move of its own
  Properties ends = kEveryProperty;  // whose violation ends the search; others are passed over
  std::optional<Defence> refused;    // what is looked for: a core refuses something for this rule
  raft::MistakeSet mistakes;
  bool operator==(const Bounds&) const = default;
};

}  // namespace explore
