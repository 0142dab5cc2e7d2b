// Finds the message that a command such as `drop m7` is about.
#pragma once

#include <variant>

#include "app/simulation/cluster/command.h"

namespace sim {

// Returns null if the command names no message. The result is const if the command is.
template <typename AnyCommand>
auto* message_named_by(AnyCommand& command) {
  if (auto* deliver = std::get_if<Deliver>(&command)) return &deliver->message;
  if (auto* drop = std::get_if<Drop>(&command)) return &drop->message;
  if (auto* duplicate = std::get_if<Duplicate>(&command)) return &duplicate->message;
  auto* delay = std::get_if<DelayBy>(&command);
  return delay == nullptr ? nullptr : &delay->message;
}

}  // namespace sim
