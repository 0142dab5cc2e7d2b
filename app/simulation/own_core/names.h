// The numbers and names of message types in the protocol.
#pragma once

#include <optional>
#include <string_view>

#include "app/simulation/own_core/answer.h"

namespace own {

// Returns nullopt if the type is unknown or is never sent between nodes.
std::optional<raft::MessageType> message_type(std::uint64_t number, Numbers numbers);
std::optional<raft::MessageType> message_type(std::string_view name);

}  // namespace own
