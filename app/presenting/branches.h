// Finds a session's branches by name, because their numbers change when one is deleted.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "app/simulation/session/session.h"

namespace presenting {

std::optional<std::size_t> branch_called(const session::Session& session, const std::string& name);
// Starts a branch called `name`, with a number if that name is taken. Errors: those of
// Session::fork().
Result<std::size_t> fork_as(session::Session& session, const std::string& name);

}  // namespace presenting
