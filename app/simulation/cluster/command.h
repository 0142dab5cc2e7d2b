// The commands of the cluster. Buttons, keys, lessons, scenarios and tests change the cluster only
// through them. A command runs at the current instant and is recorded as a line of the scenario
// language.
//
// A new command needs a struct and a place in AnyCommand here, a row in scenario/commands.cc and a
// handler in cluster_commands.cc. The compiler reports a missing row or handler.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/network.h"
#include "app/simulation/cluster/time.h"
#include "raft/conf_change.h"
#include "raft/message.h"
#include "raft/mistakes.h"
#include "raft/types.h"

namespace sim {

using raft::NodeId;

// A node (n1 to n9) or a client (c1 and up). If both fields are 0, it means any node (`*`).
struct Endpoint {
  NodeId node;
  std::uint64_t client = 0;
  auto operator<=>(const Endpoint&) const = default;
};

// Selects a message that is in flight or held, either by id or by type and direction. `nth` picks
// among several matches, and counts from 1 in the order of ids.
struct MessageSelector {
  std::uint64_t id = 0;  // 0: use the fields below
  std::string type;      // as in scenarios: "append", "request", …
  Endpoint from;
  Endpoint to;
  std::uint64_t nth = 1;
  bool operator==(const MessageSelector&) const = default;
};

// kReadIndex has no key. It asks a node which index must be applied before a read may be served.
enum class Operation : std::uint8_t { kPut, kGet, kDelete, kCas, kAppend, kScan, kReadIndex };
// How a read is answered. kDefault uses a read index, in the way that `set read-mode` selects.
enum class ReadMode : std::uint8_t { kDefault, kIndex, kLog, kLease, kLocal };

constexpr bool is_read(Operation operation) {
  return operation == Operation::kGet || operation == Operation::kScan;
}
constexpr bool is_write(Operation operation) {
  return !is_read(operation) && operation != Operation::kReadIndex;
}

struct Request {
  Operation operation = Operation::kPut;
  std::string key;
  std::string value;                   // the new value, or the last key of a scan (inclusive)
  std::optional<std::string> expect;   // the old value for cas; nullopt means absent
  ReadMode read = ReadMode::kDefault;  // for get and scan
  NodeId via;                // send once to this node, without retries; 0: the client chooses
  std::uint64_t client = 0;  // 0: use the lowest client id that has no open request
  // The server checks each of these three fields, if set, against its own state (kv::Header).
  std::optional<std::uint64_t> term;
  std::optional<std::uint64_t> conf_version;
  std::optional<NodeId> store;
  bool operator==(const Request&) const = default;
};

// Prints a membership change as the log view shows it: "+6", "-1", "~5".
std::string change_text(const raft::ConfChangeSingle& change);
// Describes a request briefly and without its options: "put x=1".
std::string describe(const Request& request);

enum class Lose : std::uint8_t { kUnsynced, kNothing, kDisk };

// The point at which a node crashes. The crash is cancelled if the node does not reach that point
// within kTrapPatience.
enum class CrashPoint : std::uint8_t {
  kNow,
  kBeforeSync,     // the next log transaction is written, but none of it is durable
  kAfterSync,      // that transaction is durable, but its messages are not sent yet
  kMidApply,       // a transaction that applies entries is written, but not durable
  kSnapshotChunk,  // the nth chunk of an incoming snapshot is written, not durable
  kIo,             // just before the nth disk-changing call, counted from this command
};
inline constexpr Duration kTrapPatience = ticks(50);

enum class DiskFaultKind : std::uint8_t {
  kFull,
  kFullAt,
  kWriteError,
  kSyncError,
  kReadError,
  kMisdirect,
  kLie,
  kRotLog,
  kRotVote,
  kRotKv,
  kOk,
};

inline constexpr std::uint64_t kFirstWorkloadClient = 101;
// A workload client repeats three steps: pause ("think"), send a request, wait for the outcome.
struct WorkloadOptions {
  Ratio reads{1, 2};  // the share of requests that are gets or scans
  std::uint64_t keys = 8;
  DelayRange think{{10000}, {50000}};
  std::vector<Operation> operations{Operation::kPut, Operation::kGet, Operation::kCas,
                                    Operation::kAppend};
  ReadMode read = ReadMode::kDefault;
  bool operator==(const WorkloadOptions&) const = default;
};

// clang-format off
struct Campaign    { NodeId node; bool operator==(const Campaign&) const = default; };
// The leader of the highest term hands leadership to the node.
struct Transfer    { NodeId node; bool operator==(const Transfer&) const = default; };
struct ForgetLeader { NodeId node; bool operator==(const ForgetLeader&) const = default; };
// The leader of the highest term proposes the change. If it adds a node that does not exist, the
// node is created with an empty log and the initial members. `first_version` selects the simple
// form: one change, without joint consensus.
struct Change      { raft::ConfChange change; bool first_version = false; bool operator==(const Change&) const = default; };
// The node, or else the leader, proposes CompactLog. If `to` is 0, it compacts all applied entries but the last.
struct Compact     { NodeId node; std::uint64_t to = 0; bool operator==(const Compact&) const = default; };
struct Crash       { NodeId node; Lose lose = Lose::kUnsynced; CrashPoint at = CrashPoint::kNow; std::uint64_t nth = 0; bool operator==(const Crash&) const = default; };
// Makes the node's oldest pending write durable, along with all disk writes before it.
struct Sync        { NodeId node; bool operator==(const Sync&) const = default; };
struct Restart     { NodeId node; bool operator==(const Restart&) const = default; };
struct Pause       { NodeId node; bool operator==(const Pause&) const = default; };
struct Resume      { NodeId node; bool operator==(const Resume&) const = default; };
struct SetClock    { NodeId node; Ratio rate{1, 1}; bool operator==(const SetClock&) const = default; };
struct SetTimer    { NodeId node; std::uint64_t ticks = 0; bool operator==(const SetTimer&) const = default; };
struct Partition   { std::vector<std::vector<NodeId>> groups; bool operator==(const Partition&) const = default; };
struct LinksOnly   { std::vector<std::pair<NodeId, NodeId>> links; bool operator==(const LinksOnly&) const = default; };
struct Cut         { Endpoint from; Endpoint to; bool both = false; bool operator==(const Cut&) const = default; };
struct Mend        { Endpoint from; Endpoint to; bool both = false; bool operator==(const Mend&) const = default; };
struct Heal        { bool operator==(const Heal&) const = default; };
struct SetNetwork  { std::string preset; bool operator==(const SetNetwork&) const = default; };
struct SetLink     { Endpoint from; Endpoint to; std::optional<DelayRange> delay; std::optional<Ratio> loss; std::optional<Ratio> duplicate; bool operator==(const SetLink&) const = default; };
struct Hold        { Endpoint from; Endpoint to; bool operator==(const Hold&) const = default; };
struct Release     { Endpoint from; Endpoint to; bool operator==(const Release&) const = default; };
struct Deliver     { MessageSelector message; bool operator==(const Deliver&) const = default; };
struct Drop        { MessageSelector message; bool operator==(const Drop&) const = default; };
struct Duplicate   { MessageSelector message; bool operator==(const Duplicate&) const = default; };
struct DelayBy     { MessageSelector message; Duration by; bool operator==(const DelayBy&) const = default; };
// `after` is the number of calls that still succeed (kWriteError, kSyncError, kMisdirect). `bytes`
// is for kFullAt, `index` for kRotLog and `key` for kRotKv.
struct DiskFault   { NodeId node; DiskFaultKind kind = DiskFaultKind::kOk; std::uint64_t after = 0; bool always = false; std::uint64_t bytes = 0; std::uint64_t index = 0; std::string key{}; bool operator==(const DiskFault&) const = default; };
// `clients N` starts the clients c101 to c(100 + N). `clients 0` stops them.
struct Workload    { std::uint64_t clients = 0; WorkloadOptions options{}; bool operator==(const Workload&) const = default; };
// `mistake NAME on|off [nX]`. Node 0 means all nodes, including those created later.
struct SetMistake  { raft::Mistake mistake = raft::Mistake::kVoteTwice; bool on = true; NodeId node; bool operator==(const SetMistake&) const = default; };
// `set KEY VALUE`. Node 0 means all nodes. set_option (config.h) checks the key and the value.
struct SetOption   { NodeId node; std::string key; std::string value; bool operator==(const SetOption&) const = default; };
// clang-format on

using AnyCommand =
    std::variant<Request, Campaign, Transfer, ForgetLeader, Change, Compact, Crash, Sync, Restart,
                 Pause, Resume, SetClock, SetTimer, Partition, LinksOnly, Cut, Mend, Heal,
                 SetNetwork, SetLink, Hold, Release, Deliver, Drop, Duplicate, DelayBy, DiskFault,
                 Workload, SetMistake, SetOption>;

// A struct instead of an alias, so that the variant's copy, move and destructor are compiled only
// once.
struct Command : AnyCommand {
  using AnyCommand::AnyCommand;
  RAFTARIUM_COMPILED_ONCE(Command);
  bool operator==(const Command&) const;
};

template <class... Kinds>
bool is_one_of(const Command& command) {
  return (std::holds_alternative<Kinds>(command) || ...);
}

}  // namespace sim
