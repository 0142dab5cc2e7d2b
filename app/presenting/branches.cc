#include "app/presenting/branches.h"

#include <utility>

namespace presenting {

std::optional<std::size_t> branch_called(const session::Session& session, const std::string& name) {
  for (std::size_t i = 0; i < session.branches(); ++i) {
    if (session.branch(i).name == name) return i;
  }
  return std::nullopt;
}

Result<std::size_t> fork_as(session::Session& session, const std::string& name) {
  std::string unused = name;
  for (std::size_t i = 2; branch_called(session, unused); ++i)
    unused = name + "-" + std::to_string(i);
  return session.fork(std::move(unused));
}

}  // namespace presenting
