#include "raft/message.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>

namespace raft {
namespace {

struct TypeRow {
  MessageType type;
  std::string_view core_name;
  std::string_view scenario_name;  // empty for a local type
  bool is_reply = false;
};

constexpr bool kReply = true;
constexpr std::array<TypeRow, 24> kTypeRows = {{
    {MessageType::kHup, "MsgHup", ""},
    {MessageType::kBeat, "MsgBeat", ""},
    {MessageType::kPropose, "MsgProp", "propose"},
    {MessageType::kAppend, "MsgApp", "append"},
    {MessageType::kAppendReply, "MsgAppResp", "append-reply", kReply},
    {MessageType::kVote, "MsgVote", "vote"},
    {MessageType::kVoteReply, "MsgVoteResp", "vote-reply", kReply},
    {MessageType::kSnapshot, "MsgSnap", "snapshot"},
    {MessageType::kHeartbeat, "MsgHeartbeat", "heartbeat"},
    {MessageType::kHeartbeatReply, "MsgHeartbeatResp", "heartbeat-reply", kReply},
    {MessageType::kUnreachable, "MsgUnreachable", "", kReply},
    {MessageType::kSnapshotStatus, "MsgSnapStatus", ""},
    {MessageType::kCheckQuorum, "MsgCheckQuorum", ""},
    {MessageType::kTransferLeader, "MsgTransferLeader", "transfer"},
    {MessageType::kTimeoutNow, "MsgTimeoutNow", "timeout-now"},
    {MessageType::kReadIndex, "MsgReadIndex", "read-index"},
    {MessageType::kReadIndexReply, "MsgReadIndexResp", "read-index-reply", kReply},
    {MessageType::kPreVote, "MsgPreVote", "pre-vote"},
    {MessageType::kPreVoteReply, "MsgPreVoteResp", "pre-vote-reply", kReply},
    {MessageType::kStorageAppend, "MsgStorageAppend", ""},
    {MessageType::kStorageAppendReply, "MsgStorageAppendResp", "", kReply},
    {MessageType::kStorageApply, "MsgStorageApply", ""},
    {MessageType::kStorageApplyReply, "MsgStorageApplyResp", "", kReply},
    {MessageType::kForgetLeader, "MsgForgetLeader", ""},
}};

// For an invalid MessageType, returns a row with empty names, so is_local() is true for it.
constexpr TypeRow row_of(MessageType type) {
  const auto number = static_cast<std::size_t>(type);
  return number < kTypeRows.size() ? kTypeRows[number] : TypeRow{type, "", ""};
}

static_assert(std::all_of(kTypeRows.begin(), kTypeRows.end(),
                          [](const TypeRow& row) { return row_of(row.type).type == row.type; }),
              "the rows must have the order of MessageType");

// Returns the size of a protobuf varint, which holds seven bits in each byte.
std::uint64_t varint_size(std::uint64_t value) {
  return (static_cast<std::uint64_t>(std::bit_width(value | 1)) + 6) / 7;
}

// Returns the encoded size of a numeric field, with its tag. Proto3 omits zeros, and each tag in
// eraft.proto is one byte.
std::uint64_t number_field(std::uint64_t value) { return value == 0 ? 0 : 1 + varint_size(value); }

std::uint64_t nested_field(std::uint64_t bytes) { return 1 + varint_size(bytes) + bytes; }

std::uint64_t bytes_field(std::string_view data) {
  return data.empty() ? 0 : nested_field(data.size());
}

std::uint64_t ids_field(const std::vector<NodeId>& ids) {
  if (ids.empty()) return 0;
  std::uint64_t bytes = 0;
  for (const NodeId id : ids) bytes += varint_size(id.value);
  return nested_field(bytes);
}

std::uint64_t encoded_size(const ConfState& config) {
  return ids_field(config.voters) + ids_field(config.outgoing) + ids_field(config.learners) +
         ids_field(config.learners_next) + (config.auto_leave ? 2 : 0);
}

std::uint64_t encoded_size(const Snapshot& snapshot) {
  const std::uint64_t metadata = nested_field(encoded_size(snapshot.config)) +
                                 number_field(snapshot.index.value) +
                                 number_field(snapshot.term.value);
  return bytes_field(snapshot.data) + nested_field(metadata);
}

}  // namespace

Context::Context(std::string_view text) {
  if (!text.empty()) text_ = std::make_shared<const std::string>(text);
}

bool is_reply(MessageType type) { return row_of(type).is_reply; }
bool is_local(MessageType type) { return row_of(type).scenario_name.empty(); }
std::string_view core_name(MessageType type) { return row_of(type).core_name; }
std::string_view scenario_name(MessageType type) { return row_of(type).scenario_name; }

std::uint64_t encoded_size(const Entry& entry) {
  return (entry.type == EntryType::kNormal ? 0 : 2) + number_field(entry.term.value) +
         number_field(entry.index.value) + bytes_field(entry.data);
}

std::uint64_t encoded_size(const Message& message) {
  std::uint64_t bytes = number_field(static_cast<std::uint64_t>(message.type)) +
                        number_field(message.to.value) + number_field(message.from.value) +
                        number_field(message.term.value) + number_field(message.log_term.value) +
                        number_field(message.index.value) + number_field(message.commit.value) +
                        (message.reject ? 2 : 0) + number_field(message.reject_hint.value) +
                        bytes_field(message.context) + number_field(message.commit_term.value);
  for (const EntryPtr& entry : message.entries) bytes += nested_field(encoded_size(*entry));
  if (message.snapshot != nullptr) bytes += nested_field(encoded_size(*message.snapshot));
  return bytes;
}

}  // namespace raft
