// The values that decisions read and write: those of a node, of a client, and of the world around
// them, such as links and clocks.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/config.h"

namespace decisions {

// The comments say what Value::which and Write::now hold, unless that is plain.
enum class ValueKind : std::uint8_t {
  // --- Of a node
  kRunning,  // now: a sim::NodeState
  kRole,     // now: a raft::Role
  kTerm,
  kVote,
  kPreVote,  // now: the node that was promised a vote
  kLeader,
  kLog,     // now: the last index
  kStored,  // now: the index up to which the disk has the log
  kCommit,
  kApplied,
  kFirst,
  kMatch,    // which: the follower, or 0 for all
  kNext,     // which: the follower
  kMembers,  // now: members_number()
  kKey,      // which: key_number(); now: the entry that has set it, or 0 if it is absent
  kSession,  // which: the client. Only the end of a session is a write
  kTransfer,
  kSnapshot,  // which: the receiver, or 0 while it is made
  kDamage,    // now: the index at which the log used to end
  kReadIndex,
  // --- Of a request; which: its number
  kRequest,  // now: the node that the client asks
  kReply,    // the owner is the node that answers
  kAnswer,   // now: a sim::Outcome
  // --- Of the world. Commands write these, and owner 0 stands for all nodes
  kCut,      // owner, which: end_number() of the sender and the receiver; now: 1 if it is cut
  kHeld,     // as kCut
  kQuality,  // as kCut: the link's delay, loss or copies
  kMessage,  // which: its id. A loss blocks this kind
  kClock,
  kTimer,
  kTrap,  // the latest command `crash`
  kDisk,
  kOption,
  kMistake,
  // Nothing writes this. A rule reads it if it acts because no message has come.
  kSilence,
};

// A set of kinds.
class Kinds {
 public:
  constexpr Kinds() = default;
  constexpr Kinds(ValueKind kind)  // NOLINT(google-explicit-constructor): a set of one
      : bits_(std::uint64_t{1} << static_cast<unsigned>(kind)) {}
  constexpr bool empty() const { return bits_ == 0; }
  constexpr bool has_any(Kinds other) const { return (bits_ & other.bits_) != 0; }
  constexpr Kinds& operator|=(Kinds other) {
    bits_ |= other.bits_;
    return *this;
  }

 private:
  std::uint64_t bits_ = 0;
};
template <class... Each>
constexpr Kinds kinds(Each... each) {
  Kinds all;
  ((all |= each), ...);
  return all;
}

struct Value {
  ValueKind kind = ValueKind::kRole;
  std::uint64_t owner = 0;  // a node's id
  std::uint64_t which = 0;
  bool operator==(const Value&) const = default;
};

// The numbers from `low` to `high`, both included.
struct Span {
  std::uint64_t low = UINT64_MAX, high = 0;

  constexpr bool empty() const { return low > high; }
  constexpr bool has(std::uint64_t number) const { return low <= number && number <= high; }
  constexpr void add(Span other) {
    if (!other.empty()) *this = {std::min(low, other.low), std::max(high, other.high)};
  }
  bool operator==(const Span&) const = default;
};
constexpr Span only(std::uint64_t number) { return {number, number}; }

struct Write {
  Value value;
  std::uint64_t now = 0;
  Span indexes{};  // of the entries that are added, removed, committed, applied and so on
  bool operator==(const Write&) const = default;
};

// Clients get the numbers after those of the nodes. 0 stands for any node.
constexpr std::uint64_t end_number(sim::Endpoint end) {
  constexpr std::uint64_t kBeforeClients = std::uint64_t{1} << 32U;
  return end.client != 0 ? kBeforeClients + end.client : end.node.value;
}
std::uint64_t key_number(std::string_view key);
// Equal lists of members have equal numbers.
std::uint64_t members_number(const raft::ConfState& members);
raft::ConfState members_in(std::uint64_t number);

}  // namespace decisions
