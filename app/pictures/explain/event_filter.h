// The filter for the event list.
#pragma once

#include <cstdint>
#include <string>

namespace explain {

enum class EventGroup : std::uint8_t { kAll, kDecisions, kMessages, kDisk, kClients };
struct EventFilter {
  // Words that must all match. `n3` selects a node and `t2` a term; other words are searched for in
  // the line's text.
  std::string text;
  EventGroup group = EventGroup::kAll;
  bool operator==(const EventFilter&) const = default;
};

}  // namespace explain
