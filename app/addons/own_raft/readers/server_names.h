// Handles the servers of a trace that have a name, such as "s2" or "5cda505f2ab9e012". While lines
// are read, each name has a provisional id. The final numbers are assigned when all names are
// known.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"
#include "raft/types.h"

namespace check {

inline constexpr std::uint64_t kMaxTraceNode = 1000;
// Stands for a vote for nobody, such as -1. It cannot be 0, because a trace may have a node 0.
inline constexpr raft::NodeId kNobody{UINT64_MAX};

// A name is one word of at most 200 bytes.
bool is_server_name(std::string_view text);
// Returns true for "none", "null" and similar words that programs print for no vote.
bool means_nobody(std::string_view text);

class ServerNames {
 public:
  bool empty() const { return names_.empty(); }
  // Errors: kCorruption for too many names. REQUIRES: is_server_name(name).
  Result<raft::NodeId> id_of(std::string_view name);
  std::optional<raft::NodeId> find(std::string_view name) const;
  static bool is_provisional(raft::NodeId id) { return id.value > INT64_MAX && id != kNobody; }
  // REQUIRES: is_provisional(id).
  const std::string& name_of(raft::NodeId id) const;

  // Assigns numbers to the provisional ids in `used`. Names that differ only in a trailing number,
  // like "s0" and "s1", get that number. Other names are sorted alphabetically and get the lowest
  // free numbers.
  std::map<raft::NodeId, raft::NodeId> numbers_for(const std::set<raft::NodeId>& used) const;

 private:
  std::map<std::string, raft::NodeId, std::less<>> ids_;
  std::vector<std::string> names_;
};

}  // namespace check
