// Which lines of the event list are wanted.
#pragma once

#include <cstdint>
#include <string>

namespace explain {

enum class EventGroup : std::uint8_t { kAll, kDecisions, kMessages, kDisk, kClients };
struct EventFilter {
  // `n3` and `t2` mean a node and a term, other words are looked for in what is told; all must fit.
  std::string text;
  EventGroup group = EventGroup::kAll;
  bool operator==(const EventFilter&) const = default;
};

}  // namespace explain
