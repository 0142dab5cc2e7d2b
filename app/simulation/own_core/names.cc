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

// TinyKV's names, and etcd's where they differ.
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
    // TinyKV and etcd use the same numbers up to the heartbeat reply.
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
