// Finds the message that a command such as `drop m7` is about.
#pragma once

#include <variant>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/cluster/view.h"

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

// Returns the message in flight that the selector names, or null.
inline const MessageView* selected_message(const ClusterView& view,
                                           const MessageSelector& selector) {
  const MessagePattern pattern{selector.type, selector.from, selector.to};
  std::uint64_t matches = 0;
  for (const MessageView& message : view.messages) {
    if (message.id == selector.id) return &message;
    if (selector.id == 0 && pattern.matches(message.type, message.from, message.to) &&
        ++matches == selector.nth)
      return &message;
  }
  return nullptr;
}

}  // namespace sim
