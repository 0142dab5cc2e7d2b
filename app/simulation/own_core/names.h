// Types of messages as the protocol numbers and names them.
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/own_core/answer.h"

namespace own {

// nullopt: there is none, or no node sends it to another.
std::optional<raft::MessageType> message_type(std::uint64_t number, Numbers numbers);
std::optional<raft::MessageType> message_type(std::string_view name);

}  // namespace own
