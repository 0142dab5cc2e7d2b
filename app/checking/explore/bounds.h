// The moves of a search and their limits. Within the limits, the search tries every order of moves.
// Each message may arrive at any time, or never.
#pragma once

#include <cstdint>

#include "app/checking/explore/defence.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/models/models.h"
#include "raft/config.h"
#include "raft/mistakes.h"

namespace explore {

// The comment beside a kind says what the move's argument is.
enum class MoveKind : std::uint8_t {
  kCampaign,
  kPropose,
  kSync,
  kCrash,
  kChange,    // the node to add or remove
  kTransfer,  // the transfer's target
  kRead,      // the read's number, from 1
  kCompact,
  kDeliver,    // the message
  kDuplicate,  // the message
};

// A set of properties, with one bit for each check::Property.
using Properties = std::uint32_t;
static_assert(check::kProperties < 32);
inline constexpr Properties kEveryProperty = (1u << check::kProperties) - 1;
constexpr Properties only(check::Property property) {
  return 1u << static_cast<unsigned>(property);
}

inline constexpr std::uint64_t kMostNodes = 5;
inline constexpr std::uint64_t kMostTerms = 7;
inline constexpr std::uint64_t kMostEntries = 12;
inline constexpr std::uint64_t kMostOfAKind = 9;  // the highest allowed limit on each kind of move
inline constexpr std::uint64_t kMostReads = 4;

// One of `count` parts of a search. Every schedule belongs to a part, but parts share states.
struct Shard {
  std::uint64_t index = 0;  // below `count`
  std::uint64_t count = 1;
  bool operator==(const Shard&) const = default;
};

// What may still happen for which it matters when a write becomes durable.
enum class Ahead : std::uint8_t {
  kCrash,    // it can lose any node's write
  kRead,     // no crash, but a read, which can reach a leader before its write is durable
  kNothing,  // so every write is durable at once
};

struct Bounds {
  std::uint64_t nodes = 3;
  std::uint64_t terms = 2;              // the highest term that an election may start
  std::uint64_t campaigns = 0;          // elections in total; 0: as many as the terms allow
  std::uint64_t entries = 2;            // the longest log, including each new leader's empty entry
  std::uint64_t writes = kMostEntries;  // client writes in total; the default is no limit
  std::uint64_t crashes = 1;            // crashes in total; a node restarts at once
  std::uint64_t duplicates = 0;         // deliveries that leave a copy of the message in flight
  std::uint64_t changes = 0;            // membership changes: a voter leaves or returns
  std::uint64_t transfers = 0;          // leadership transfers
  std::uint64_t compactions = 0;        // log compactions, which a leader proposes
  std::uint64_t reads = 0;              // ReadIndex requests to a leader
  bool pre_vote = false;
  bool single_entries = false;  // no append carries more than one entry
  bool sure_disks = false;      // every write is durable at once, even if a crash may follow
  bool lost_disks = false;      // a crash erases the node's disk
  // The slow disks of a puzzle: each write finishes in a move of its own, until the last crash.
  bool each_sync = false;
  Properties ends = kEveryProperty;  // only a violation of these properties ends the search
  std::optional<Defence> refused;    // if set, the goal is to make a core apply this safety rule
  raft::MistakeSet mistakes;
  // The model whose rules the nodes follow (models/models.h).
  std::uint64_t rules = sim::kModelVersion;
  bool reads_overtake = true;  // a read can reach a leader before its write is durable
  Shard shard;
  bool operator==(const Bounds&) const = default;

  // Returns what is still ahead after this many crashes and reads.
  Ahead ahead(std::uint64_t crashed, std::uint64_t read) const {
    if (crashed < crashes) return Ahead::kCrash;
    return read < reads && reads_overtake && !sure_disks && !each_sync ? Ahead::kRead
                                                                       : Ahead::kNothing;
  }
  // True if a node's writes need no move to become durable. README.md gives the reasons.
  bool durable_at_once(Ahead what, bool leads) const {
    return sure_disks || what == Ahead::kNothing || (what == Ahead::kRead && !leads);
  }
};

}  // namespace explore
