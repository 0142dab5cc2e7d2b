// Collects the output of the user's program along one line.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"

namespace session {

// The first fact of an event, which shows what the event was about. An idle tick has none.
struct Occasion {
  sim::FactKind kind = sim::FactKind::kNote;
  std::string_view message_type;  // static storage, as in facts
  sim::Endpoint from;
  raft::Term term;       // the message's term
  bool refused = false;  // the message is a rejection
};

struct Printed {
  sim::Position at;  // just after the event in which it was printed
  raft::NodeId node;
  std::string lines;
  Occasion during;
};

class PrintedFinder {
 public:
  // Call this once for each fact of the line, in order.
  void see(const sim::Fact& fact);
  // Returns a copy that ends at `at`, for a branch that forks there.
  PrintedFinder up_to(const sim::Position& at) const;

  const std::vector<Printed>& list() const { return list_; }

 private:
  std::vector<Printed> list_;
  std::uint64_t event_ = 0;  // the current event
  Occasion occasion_;
};

}  // namespace session
