// Membership changes as they are stored in log entries (thesis chapter 4). membership.h applies
// them to a configuration.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/message.h"
#include "raft/result.h"
#include "raft/types.h"

namespace raft {

enum class ConfChangeType : std::uint8_t { kAddNode, kRemoveNode, kUpdateNode, kAddLearner };

struct ConfChangeSingle {
  ConfChangeType type = ConfChangeType::kAddNode;
  NodeId node;  // 0: the change has no effect
  bool operator==(const ConfChangeSingle&) const = default;
};

// How a change uses a joint configuration (thesis section 4.3):
//   kAuto      A single change needs none. Several changes work as with kImplicit.
//   kImplicit  The cluster enters a joint configuration and leaves it automatically.
//   kExplicit  The cluster stays in the joint configuration until an empty change is proposed.
enum class ConfTransition : std::uint8_t { kAuto, kImplicit, kExplicit };

struct ConfChange {
  ConfTransition transition = ConfTransition::kAuto;
  std::vector<ConfChangeSingle> changes;  // empty: leave the joint configuration
  std::string context;                    // free for the caller's use

  bool leaves_joint() const { return changes.empty(); }
  bool enters_joint() const {
    return !changes.empty() && (transition != ConfTransition::kAuto || changes.size() > 1);
  }
  bool operator==(const ConfChange&) const = default;
};

// Returns the data of an EntryConfChange, which holds one change. REQUIRES: changes.size() == 1.
std::string encode_conf_change_v1(const ConfChange& change);
// Returns the data of an EntryConfChangeV2, which is empty if it leaves a joint configuration.
std::string encode_conf_change_v2(const ConfChange& change);
// Decodes either form, depending on the entry's type. Errors: kCorruption.
Result<ConfChange> decode_conf_change(EntryType type, std::string_view data);

}  // namespace raft
