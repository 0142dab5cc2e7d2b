// The plain values that members send and store. Entries are immutable, so logs, messages and all
// nodes of the process share them. raft/eraft.proto and raft/wire.h define the encoded form.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "raft/types.h"

namespace raft {

enum class EntryType : std::uint8_t { kNormal, kConfChange, kConfChangeV2 };

struct Entry {
  Term term;
  Index index;
  EntryType type = EntryType::kNormal;
  std::string data;  // empty in the no-op entry that a new leader appends
  bool operator==(const Entry&) const = default;
};
using EntryPtr = std::shared_ptr<const Entry>;  // never null

// The members of the cluster (thesis section 4.3). While `outgoing` is not empty, the cluster is in
// a joint configuration, and decisions need a majority of both `voters` and `outgoing`.
struct ConfState {
  std::vector<NodeId> voters;  // each list ascending, without duplicates
  std::vector<NodeId> outgoing;
  std::vector<NodeId> learners;
  std::vector<NodeId> learners_next;
  bool auto_leave = false;
  bool operator==(const ConfState&) const = default;
};

struct Snapshot {
  Index index;  // the last entry that the snapshot covers
  Term term;    // the term of that entry
  ConfState config;
  std::string data;  // opaque to the core
  bool operator==(const Snapshot&) const = default;
};
using SnapshotPtr = std::shared_ptr<const Snapshot>;

// The state that must be durable before a member answers (paper figure 2: currentTerm, votedFor).
// `commit` may be stale after a restart, but never older than the log's last write (raw_node.h).
struct HardState {
  Term term;
  NodeId vote;
  Index commit;
  bool operator==(const HardState&) const = default;
};

// The context of a message: a short, immutable text that copies share. Most messages have none, and
// a null pointer is cheaper to move and destroy than an empty std::string.
class Context {
 public:
  Context() = default;
  Context(std::string_view text);  // NOLINT(google-explicit-constructor): stands for its text
  Context(const std::string& text) : Context(std::string_view(text)) {}  // NOLINT: likewise
  bool empty() const { return text_ == nullptr; }
  operator std::string_view() const {  // NOLINT: likewise
    return text_ == nullptr ? std::string_view() : std::string_view(*text_);
  }
  friend bool operator==(const Context& a, std::string_view b) { return std::string_view(a) == b; }
  bool operator==(const Context& other) const { return *this == std::string_view(other); }

 private:
  std::shared_ptr<const std::string> text_;  // null: no text
};

// etcd's message types, in etcd's order.
enum class MessageType : std::uint8_t {
  kHup,
  kBeat,
  kPropose,
  kAppend,
  kAppendReply,
  kVote,
  kVoteReply,
  kSnapshot,
  kHeartbeat,
  kHeartbeatReply,
  kUnreachable,
  kSnapshotStatus,
  kCheckQuorum,
  kTransferLeader,
  kTimeoutNow,
  kReadIndex,
  kReadIndexReply,
  kPreVote,
  kPreVoteReply,
  kStorageAppend,
  kStorageAppendReply,
  kStorageApply,
  kStorageApplyReply,
  kForgetLeader,
};

struct Message {
  MessageType type = MessageType::kHup;
  NodeId to{};
  NodeId from{};
  Term term{};  // 0 in proposals and read requests
  Term log_term{};
  // In kAppend, the index of the entry before `entries`. In kAppendReply, the last acknowledged
  // index, or the `index` of the refused append. In kVote, the candidate's last index.
  Index index{};
  Index commit{};
  std::vector<EntryPtr> entries{};
  bool reject = false;
  Index reject_hint{};     // in a refusal: the highest index where the logs may match
  SnapshotPtr snapshot{};  // kSnapshot only
  // Extra data, such as kCampaignTransfer in a vote request, or the number of a read in a
  // heartbeat.
  Context context{};
  Term commit_term{};  // unless 0, the term of the entry `commit` (Config::votes_carry_commit)
  bool operator==(const Message&) const = default;
};

// The context of a vote request in a leadership transfer. Voters then ignore the leader's lease
// (thesis section 3.10).
inline constexpr std::string_view kCampaignTransfer = "CampaignTransfer";

// A follower puts this context in its refusal of an append if disk damage has destroyed its entries
// after reject_hint. It may have acknowledged those entries earlier.
inline constexpr std::string_view kLostEntries = "LostEntries";

// The context of a refusal that answers a vote request of an older term. The refusal has the
// voter's term, but says nothing about an election in that term.
inline constexpr std::string_view kOlderRequest = "OlderRequest";

// The context of a kSnapshot message that stands for one chunk: figure 13's `done` is false. The
// receiver takes its term and resets its election timer, but installs nothing. Only
// Dialect::kFigure2 knows it.
inline constexpr std::string_view kNotDone = "NotDone";

// True for replies, which only members may send.
bool is_reply(MessageType type);
// True for messages that a node sends only to itself or its storage. step() refuses them.
bool is_local(MessageType type);
// Returns etcd's name for the type, such as "MsgApp". etcd's interaction test files use these
// names.
std::string_view core_name(MessageType type);
// Returns the name in scenarios and JSON, such as "append-reply". It is empty for local types.
std::string_view scenario_name(MessageType type);

// Returns an upper bound for the size of the wire form, without encoding anything.
std::uint64_t encoded_size(const Entry& entry);
std::uint64_t encoded_size(const Message& message);

}  // namespace raft
