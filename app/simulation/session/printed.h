// What programs of the user's own printed, along one line of time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"

namespace session {

// The first fact of an event: what it is about. Of a tick that leads to nothing there is none.
struct Occasion {
  sim::FactKind kind = sim::FactKind::kNote;
  std::string_view message_type;  // static, as in facts
  sim::Endpoint from;
  raft::Term term;       // of the message
  bool refused = false;  // it says no
};

struct Printed {
  sim::Position at;  // right behind the event in which it came
  raft::NodeId node;
  std::string lines;
  Occasion during;
};

class PrintedFinder {
 public:
  // Each fact of the line once, in their order.
  void see(const sim::Fact& fact);
  // Up to a position, for a line that leaves this one there.
  PrintedFinder up_to(const sim::Position& at) const;

  const std::vector<Printed>& list() const { return list_; }

 private:
  std::vector<Printed> list_;
  std::uint64_t event_ = 0;  // the one that is under way
  Occasion occasion_;
};

}  // namespace session
