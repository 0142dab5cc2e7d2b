// Servers of a trace that have a word for a name, such as "s2" or "5cda505f2ab9e012". While lines
// are read each name has a provisional id. When all are known they get their numbers.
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
// A vote for -1: for nobody, also where a node has the number 0.
inline constexpr raft::NodeId kNobody{UINT64_MAX};

// One word of at most 200 bytes.
bool is_server_name(std::string_view text);
// "none", "null" and the like, where a vote is printed.
bool means_nobody(std::string_view text);

class ServerNames {
 public:
  // Errors: kCorruption for too many names. REQUIRES: is_server_name(name).
  Result<raft::NodeId> id_of(std::string_view name);
  std::optional<raft::NodeId> find(std::string_view name) const;
  static bool is_provisional(raft::NodeId id) { return id.value > INT64_MAX && id != kNobody; }
  // REQUIRES: is_provisional(id).
  const std::string& name_of(raft::NodeId id) const;

  // Numbers for the provisional ids that are `used`. Names that differ only by a number at their
  // end, as "s0" and "s1" do, get that number. Others get the lowest numbers that are not used, in
  // the order of the alphabet.
  std::map<raft::NodeId, raft::NodeId> numbers_for(const std::set<raft::NodeId>& used) const;

 private:
  std::map<std::string, raft::NodeId, std::less<>> ids_;
  std::vector<std::string> names_;
};

}  // namespace check
