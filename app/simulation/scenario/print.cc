#include "app/simulation/scenario/print.h"

#include "app/simulation/scenario/commands.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

std::string print_line(const What& what) {
  for (const CommandRow& row : command_table()) {
    if (row.syntax.print == nullptr) continue;
    if (const auto arguments = row.syntax.print(what)) {
      return std::string(row.help.word) + (arguments->empty() ? "" : " ") + *arguments;
    }
  }
  return {};  // not reached: commands.cc does not compile unless every type has a row
}

}  // namespace

std::string print(const sim::Endpoint& endpoint) {
  if (endpoint.client != 0) return "c" + std::to_string(endpoint.client);
  return endpoint.node == raft::kNoNode ? "*" : raft::node_name(endpoint.node);
}

std::string print(const sim::Command& command) { return print_line(command); }

std::string print(const Statement& statement) {
  return statement.unresolved.empty() ? print_line(statement.what) : statement.unresolved;
}

}  // namespace scenario
