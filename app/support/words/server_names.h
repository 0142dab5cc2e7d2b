// The names of nodes in sentences and pictures. They are n1, n2, …, unless a trace asks for the
// numbers that its program uses. Commands and files always use raft::node_name().
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "raft/types.h"

namespace words {

// Until the end of the scope, this thread calls node 1 "server `first`", and so on.
class ServerNumbers {
 public:
  explicit ServerNumbers(std::optional<std::uint64_t> first);
  ~ServerNumbers();
  ServerNumbers(const ServerNumbers&) = delete;
  ServerNumbers& operator=(const ServerNumbers&) = delete;

 private:
  std::optional<std::uint64_t> before_;
};

// Returns the node's number in its program, or nullopt if nodes have their usual names.
std::optional<std::uint64_t> server_number(raft::NodeId node);
// Returns "n1", or "S0" as in the paper's figures.
std::string short_name(raft::NodeId node);

}  // namespace words
