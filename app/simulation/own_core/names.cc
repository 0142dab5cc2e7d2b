#include "app/simulation/own_core/names.h"

#include <array>
#include <utility>

namespace own {
namespace {

using raft::MessageType;

struct Named {
  std::string_view name;
  MessageType type;
};

// As TinyKV calls them and as etcd does, where that differs.
constexpr std::array kNames{
    Named{"MsgPropose", MessageType::kPropose},
    Named{"MsgProp", MessageType::kPropose},
    Named{"MsgAppend", MessageType::kAppend},
    Named{"MsgApp", MessageType::kAppend},
    Named{"MsgAppendResponse", MessageType::kAppendReply},
    Named{"MsgAppResp", MessageType::kAppendReply},
    Named{"MsgRequestVote", MessageType::kVote},
    Named{"MsgVote", MessageType::kVote},
    Named{"MsgRequestVoteResponse", MessageType::kVoteReply},
    Named{"MsgVoteResp", MessageType::kVoteReply},
    Named{"MsgSnapshot", MessageType::kSnapshot},
    Named{"MsgSnap", MessageType::kSnapshot},
    Named{"MsgHeartbeat", MessageType::kHeartbeat},
    Named{"MsgHeartbeatResponse", MessageType::kHeartbeatReply},
    Named{"MsgHeartbeatResp", MessageType::kHeartbeatReply},
    Named{"MsgTransferLeader", MessageType::kTransferLeader},
    Named{"MsgTimeoutNow", MessageType::kTimeoutNow},
    Named{"MsgReadIndex", MessageType::kReadIndex},
    Named{"MsgReadIndexResp", MessageType::kReadIndexReply},
    Named{"MsgPreVote", MessageType::kPreVote},
    Named{"MsgPreVoteResp", MessageType::kPreVoteReply},
};

}  // namespace

std::optional<MessageType> message_type(std::uint64_t number, Numbers numbers) {
  if (numbers == Numbers::kTinyKv) {
    // Up to the answer to a heartbeat both count alike.
    if (number == 11) return MessageType::kTransferLeader;
    if (number == 12) return MessageType::kTimeoutNow;
    if (number > 9) return std::nullopt;
  }
  if (number > static_cast<std::uint64_t>(MessageType::kForgetLeader)) return std::nullopt;
  const auto type = static_cast<MessageType>(number);
  for (const Named& named : kNames) {
    if (named.type == type) return type;
  }
  return std::nullopt;
}

std::optional<MessageType> message_type(std::string_view name) {
  for (const Named& named : kNames) {
    if (named.name == name) return named.type;
  }
  return std::nullopt;
}

}  // namespace own
