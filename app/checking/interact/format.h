// Prints entries, messages, Readies and configurations exactly as etcd's interaction files do.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/raw_node.h"

namespace interact {

// Special ids that stand for a node's two storage threads in a message's `from` and `to`.
inline constexpr raft::NodeId kAppendThread{UINT64_MAX};
inline constexpr raft::NodeId kApplyThread{UINT64_MAX - 1};
inline bool is_thread(raft::NodeId id) { return id >= kApplyThread; }

// A message in the environment. It is either a core's message or work for a storage thread (etcd's
// MsgStorageAppend and MsgStorageApply). Such work includes the responses to send afterwards.
struct Envelope {
  raft::Message message;
  raft::NodeId vote{};  // MsgStorageAppend: the vote to store
  std::vector<Envelope> responses{};
  raft::ReadyId write{};     // MsgStorageAppendResp: the write that it reports
  std::uint64_t number = 0;  // identifies the message for the Witness
};

// The letter that stands for each raft::ConfChangeType. For example, `v2 r3` adds node 2 as a voter
// and removes node 3.
inline constexpr std::string_view kChangeLetters = "vrul";

inline Error invalid(std::string text) { return {Code::kInvalidArgument, std::move(text)}; }

// Returns the name of an enum value. `names` must be in the order of the enum.
template <class Enum, std::size_t kCount>
std::string name_of(Enum value, const std::array<const char*, kCount>& names) {
  return names[static_cast<std::size_t>(value)];
}
inline std::string decimal(std::uint64_t value) { return std::to_string(value); }
std::string hex(std::uint64_t value);
std::string id_text(raft::NodeId id);
// Quotes the data like Go's %q.
std::string go_quoted(std::string_view data);
// Prints one entry per line, each after `indent`.
std::string entries_text(const std::vector<raft::EntryPtr>& entries, std::string_view indent = "");
// Formats a message without a final newline.
std::string message_text(const Envelope& envelope, const std::string& indent = "");
// Formats the Ready, but lists `messages` in place of the Ready's own messages.
std::string ready_text(const raft::Ready& ready, const std::vector<Envelope>& messages);
std::string progress_text(const raft::Progress& progress, const raft::Config& config);
// Formats a configuration, such as `voters=(1 2)&&(1) learners=(3) autoleave`.
std::string config_text(const raft::ConfState& config);
std::string role_text(raft::Role role);

// Parses one line in the format of message_text(). It may hold at most one entry, of type
// EntryNormal. Errors: kInvalidArgument.
Result<raft::Message> parse_message(std::string_view text);
// Returns the message type with this etcd name, such as "MsgApp". See raft::core_name().
std::optional<raft::MessageType> type_named(std::string_view name);

}  // namespace interact
