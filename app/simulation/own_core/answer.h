// Reads the answers of the user's program and writes the calls to it. The field names follow
// TinyKV's eraftpb.proto.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/conf_change.h"
#include "raft/message.h"
#include "raft/observer.h"
#include "raft/progress.h"
#include "raft/raw_node.h"
#include "raft/storage.h"

namespace own {

// The numbering of message types that the program uses.
enum class Numbers : std::uint8_t { kTinyKv, kEtcd };

struct OwnReady {
  std::optional<raft::HardState> hard_state;
  std::vector<raft::EntryPtr> entries;
  raft::SnapshotPtr snapshot;
  std::vector<raft::EntryPtr> committed;
  // Ordered by receiver. Each message's context holds its original JSON, which the receiver gets.
  std::vector<raft::Message> messages;
  std::shared_ptr<const std::string> disk;  // the program's own bytes; null if they are unchanged
};

struct Peer {
  raft::Index match;
  raft::Index next;
};

// A field is empty if the program did not report it.
struct OwnStatus {
  std::optional<raft::Term> term;
  std::optional<raft::NodeId> vote;
  std::optional<raft::NodeId> leader;
  std::optional<raft::Role> role;
  std::optional<raft::Index> commit;
  std::map<raft::NodeId, Peer> progress;
  std::optional<raft::Timer> timer;
};

struct Answer {
  std::shared_ptr<const OwnReady> ready;  // null if the answer has no Ready
  std::optional<OwnStatus> status;
  std::string error;
  std::optional<Numbers> numbers;
};

// Parses one line from the program. Errors: kInvalidArgument. Its text, such as "is no JSON
// object", completes a sentence that begins "its answer to call 14 (step)".
// Before model 7, `disk` was an unknown field, so `reads_disk` is false for such runs.
Result<Answer> read_answer(std::string_view line, Numbers numbers, bool reads_disk = true);

// The arguments of the `start` call: the node's settings and the durable content of its disk.
struct Start {
  raft::NodeId id;
  std::vector<raft::NodeId> voters;
  std::uint64_t election_tick = 10;
  std::uint64_t heartbeat_tick = 1;
  std::uint64_t seed = 0;
  raft::HardState hard_state;
  raft::Index applied;
  std::vector<raft::EntryPtr> entries;
  raft::SnapshotPtr snapshot;  // null: the log begins with entry 1
  std::string disk;
};

std::string call_start(const Start& start);
std::string call_plain(std::string_view name);  // `name` is "tick", "campaign" or "advance"
// The call carries the JSON that the sender wrote. If the message has a snapshot,
// `message.snapshot` replaces the one in that JSON.
std::string call_step(const raft::Message& message);
std::string call_propose(std::string_view data);
std::string call_transfer(raft::NodeId to);
// `name` is "change" or "apply_change".
std::string call_change(std::string_view name, const raft::ConfChangeSingle& change);
std::string call_compact(const raft::Snapshot& snapshot);

}  // namespace own
