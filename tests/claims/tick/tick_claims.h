// What a reader takes from the sentences about a tick.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tests/claims/book.h"

namespace claims {

// All that a node reports, as texts under names such as "term", "entry 3" and "key x".
using FlatNode = std::map<std::string, std::string>;
using FlatNodes = std::map<NodeId, FlatNode>;

// One event of a tick, as a replay shows it.
struct SeenEvent {
  FlatNodes before{}, after{};
  std::string kind{};  // as in the JSON of `explain --tick`
  bool matters = false;
  std::vector<NodeId> lying{};
  std::map<std::uint64_t, bool> refusals{};  // of the messages in flight after it
};

struct TickScene {
  const Record& record;
  const std::map<Event, SeenEvent>& events;
  const FlatNodes &start, &end;
  Event only = 0;               // the sentence is about this event; 0: about the tick
  std::vector<NodeId> nodes{};  // its subject
};

// The tests pretend that a command's line has the number of its event.
void add_tick_claims(Book<TickScene>& book);

}  // namespace claims
