// Collects the output of the user's program along one branch.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"

namespace session {

// Describes what caused an event. The fields come from the event's first fact. They keep their
// defaults if nothing happened before the program printed, as on an idle tick.
struct Occasion {
  sim::FactKind kind = sim::FactKind::kNote;
  std::string_view message_type;  // points to static storage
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
  // Call this once for each fact of the branch's history, in order.
  void see(const sim::Fact& fact);
  // Returns a copy that ends at `at`, for a branch that forks there.
  PrintedFinder up_to(const sim::Position& at) const;

  const std::vector<Printed>& list() const { return list_; }

 private:
  std::vector<Printed> list_;
  std::uint64_t event_ = 0;
  Occasion occasion_;
};

}  // namespace session
