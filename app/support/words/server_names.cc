#include "app/support/words/server_names.h"

#include <utility>

#include "raft/node_name.h"

namespace words {
namespace {

std::optional<std::uint64_t>& first_server() {
  thread_local std::optional<std::uint64_t> first;
  return first;
}

}  // namespace

ServerNumbers::ServerNumbers(std::optional<std::uint64_t> first)
    : before_(std::exchange(first_server(), first)) {}

ServerNumbers::~ServerNumbers() { first_server() = before_; }

std::optional<std::uint64_t> server_number(raft::NodeId node) {
  const std::optional<std::uint64_t> first = first_server();
  if (!first || node == raft::kNoNode) return std::nullopt;
  return *first + node.value - 1;
}

std::string short_name(raft::NodeId node) {
  const auto number = server_number(node);
  return number ? "S" + std::to_string(*number) : raft::node_name(node);
}

}  // namespace words
