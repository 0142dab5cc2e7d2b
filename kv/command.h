// The commands of the state machine, and their encoding in log entries.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/result.h"
#include "raft/types.h"

namespace kv {

inline constexpr std::uint64_t kMaxKeyBytes = 1024;
inline constexpr std::uint64_t kMaxValueBytes = 1048576;
inline constexpr std::uint64_t kMaxBatchOps = 1024;

enum class Op : std::uint8_t {
  kPut = 1,
  kDelete,
  kCas,
  kAppend,
  kRead,
  kScan,
  kBatch,    // several of the above, applied together
  kCompact,  // drops the log up to an index (TinyKV's CompactLog)
};

// True if the operation changes no row.
constexpr bool is_read(Op op) { return op == Op::kRead || op == Op::kScan; }

struct Command {
  Op op = Op::kPut;
  std::string key{};                    // scan: the first key
  std::string value{};                  // put, cas (the new one), append; scan: the last key
  std::optional<std::string> expect{};  // cas: the old value; nullopt means absent
  // These two identify a request, so that it takes effect only once (thesis 6.3). Each client
  // numbers its requests from 1.
  std::uint64_t client = 0;  // 0: no session
  std::uint64_t sequence = 0;
  // How many sessions the table may hold after this command. It travels in the log, since every
  // node has to forget the same ones. 0: no limit.
  std::uint64_t session_limit = 0;
  std::vector<Command> ops{};   // batch: operations on keys, without sessions
  raft::Index compact_index{};  // compact: the last entry to drop
  // append: refuse a result beyond kMaxValueBytes. Entries in old logs lack this flag, and
  // every node must still cut their result.
  bool whole = false;
  // An earlier entry has this request or a later one of its client. So this entry must not take
  // effect, even if the session has expired by then. A leader sets this only if that can happen.
  bool repeats = false;
  bool operator==(const Command&) const = default;
};

// Returns the data for a log entry. It is never empty, since an empty entry is a leader's no-op.
std::string encode(const Command& command);
// Errors: kCorruption, naming what is wrong at which byte.
Result<Command> decode(std::string_view data);
// Errors: kInvalidArgument, for a key, value or batch beyond the limits.
Status check_limits(const Command& command);

// The result of a command.
struct Output {
  bool has_value = false;  // true for get, append (the new value), cas and delete ("true", "false")
  std::optional<std::string> value{};                       // nullopt: the key is absent
  std::vector<std::pair<std::string, std::string>> rows{};  // scan: the rows, ordered by key
  std::vector<Output> parts{};                              // batch: one for each operation
  bool too_large = false;  // append: the value would exceed kMaxValueBytes, so nothing has changed
  bool expired = false;    // the session with the first result is gone; no session stores this
  bool operator==(const Output&) const = default;
};

std::string encode(const Output& output);
Result<Output> decode_output(std::string_view data);

}  // namespace kv
