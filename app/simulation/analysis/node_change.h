// How a node differs between two moments: in its role, term, vote, indexes, log and store.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace analysis {

// The single values of a node. kState is a sim::NodeState, kRole a sim::RoleName, and kVote a node.
enum class Aspect : std::uint8_t {
  kState,
  kRole,
  kTerm,
  kVote,
  kSnapshot,
  kLast,
  kStored,
  kCommit,
  kApplied
};
inline constexpr std::array kAspects = {Aspect::kState,  Aspect::kRole,     Aspect::kTerm,
                                        Aspect::kVote,   Aspect::kSnapshot, Aspect::kLast,
                                        Aspect::kStored, Aspect::kCommit,   Aspect::kApplied};

// A value is missing if an own core or a trace does not report it.
struct Aspects {
  std::array<std::optional<std::uint64_t>, kAspects.size()> values{};

  const std::optional<std::uint64_t>& operator[](Aspect aspect) const {
    return values[static_cast<std::size_t>(aspect)];
  }
  template <class Name>
  bool is(Aspect aspect, Name name) const {
    return (*this)[aspect] == static_cast<std::uint64_t>(name);
  }
};

// Returns the last entry on the node's disk. A node whose disk is lost keeps its old figure.
inline raft::Index stabled_of(const sim::NodeView& node) {
  return node.unknown.last ? node.durable : std::min(node.durable, node.last);
}

// A node at one moment. Unlike its view, it stays valid when the run goes on.
struct NodeCopy {
  raft::NodeId node{};
  Aspects aspects{};
  std::uint64_t first = 1;                // the index of entries[0]
  std::vector<raft::EntryPtr> entries{};  // they end where a trace has not reported one
  std::optional<kv::Rows> store{};        // missing if it is not reported, or not wanted
  bool disk_lies = false;
};
// Leaves out the entries before `from`.
NodeCopy copy_of_node(const sim::NodeView& node, raft::Index from = {}, bool with_store = true);

struct EntryChange {
  std::uint64_t index = 0;
  raft::EntryPtr before, after;  // null: the log ends before this index
};
struct KeyChange {
  std::string key;
  std::optional<std::string> before, after;
};

struct NodeChange {
  raft::NodeId node{};
  bool is_new = false;  // the node did not exist before, so it is compared with an empty one
  Aspects before{}, after{};
  std::vector<EntryChange> entries{};  // ascending, without those that a snapshot covers
  std::vector<KeyChange> keys{};       // ascending
  bool knows_entries = true, knows_store = true;
  bool disk_lies = false;  // so kStored is only what the disk has confirmed

  // Also true if only one of the two moments reports the value.
  bool differs(Aspect aspect) const { return before[aspect] != after[aspect]; }
  // These two are false unless both moments report the value.
  bool changed(Aspect aspect) const { return before[aspect] && after[aspect] && differs(aspect); }
  bool rose(Aspect aspect) const { return changed(aspect) && before[aspect] < after[aspect]; }
  bool any() const { return before.values != after.values || !entries.empty() || !keys.empty(); }
};
// `before` is null for a new node.
NodeChange change_between(const NodeCopy* before, const NodeCopy& after);

}  // namespace analysis
