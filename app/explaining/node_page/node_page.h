// A node's memory beside its disk, in words. The window's Node page and `disk show` both show it.
// Pass the view that the user may see: what a lesson hides there is hidden on the disk, too.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/explaining/node_page/node_database.h"

namespace explain {

enum class NodeField : std::uint8_t {
  kTerm,
  kVote,
  kFirst,  // only after a compaction
  kLast,
  kStoredTo,  // only in a trace that reports it
  kCommit,
  kApplied,
  kLeader,
  kTimer
};

struct NodeValue {
  struct Text {
    std::string text{};
    bool is_value = true;  // false for a remark, such as "not stored"
  };
  NodeField field = NodeField::kTerm;
  std::string label{};
  Text memory{}, disk{};
  bool unsynced = false;  // the disk has another value
};

// `database` is null for a trace, which has no disks.
std::vector<NodeValue> node_values(const sim::ClusterView& view, const sim::NodeView& node,
                                   const NodeDatabase* database);

// True if the node is known to run as the follower of some leader.
bool follows_leader(const sim::NodeView& node);
// For example, "follower of n3".
std::string node_standing(const sim::NodeView& node);
// For example, "all synced".
std::string synced_words(const NodeDatabase& database);
// Says what is wrong with the database. The text is empty if nothing is.
std::string damage_words(const NodeDatabase& database);
// For example, "2 rows".
std::string rows_words(const DatabaseTable& table);

// The synced file foretells a crash, and a lesson may be asking about that.
bool hides_crash(const sim::NodeView& node);
// On a faulty disk, even the log and the keys foretell more than the node's row shows.
bool hides_disk_fault(const sim::NodeView& node);
// True if a lesson hides one of the node's values, which the state of its disk could reveal.
bool has_hidden_value(const sim::NodeView& node);
bool is_hidden_table(const sim::NodeView& node, TableKind table);

}  // namespace explain
