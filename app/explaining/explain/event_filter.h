// The filter for the event list.
#pragma once

#include <cstdint>
#include <string>

namespace explain {

enum class EventGroup : std::uint8_t { kAll, kDecisions, kMessages, kDisk, kClients };
struct EventFilter {
  // The search words. A word such as `n3` selects a node, and `t2` selects a term. All other words
  // must appear in the line's text.
  std::string text;
  EventGroup group = EventGroup::kAll;
  bool operator==(const EventFilter&) const = default;
};

}  // namespace explain
