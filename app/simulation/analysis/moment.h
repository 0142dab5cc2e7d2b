// One moment of a run, as the analysis reads it: the view, the latest facts, and what their source
// leaves out. Answers that need no history take only the view.
#pragma once

#include <deque>
#include <functional>
#include <vector>
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// These stand in a request for a field that the trace does not report.
inline constexpr raft::Index kUnreportedIndex{UINT64_MAX};
inline constexpr raft::Term kUnreportedTerm{UINT64_MAX};

enum class Source : std::uint8_t { kBuiltIn, kOwnCore, kTrace };

// A run reports all of these. A trace reports those that it has lines for.
struct TraceReports {
  bool links = false;  // which are cut
  bool members = false;
  bool terms = false;                            // each change of a term
  bool votes = false, acknowledgements = false;  // their arrival
};

// A command `campaign`. An own core does not report that it was told to start an election.
struct Order {
  NodeId node;
  std::uint64_t event = 0;
};

struct Moment {
  const ClusterView& view;
  const std::deque<Fact>& facts;  // only the latest; a fact that is missing proves nothing
  bool whole_run = false;         // the facts reach back to the boot, which itself has none
  // False if a mistake, a violation or a disk that lost data voids Raft's guarantees.
  bool keeps_rules = true;
  const ClusterView* boot = nullptr;  // the nodes at tick 0; null if they are not known
  Source source = Source::kBuiltIn;
  TraceReports reports{true, true, true, true, true};
  std::vector<Order> orders{};  // only those of an own core's run

  bool is_built_in() const { return source == Source::kBuiltIn; }
  bool is_trace() const { return source == Source::kTrace; }
  // Returns the latest fact that fits and has an id of at least `from`, or null.
  const Fact* latest(const std::function<bool(const Fact&)>& fits, std::uint64_t from = 0) const;
  const Fact* latest(NodeId node, FactKind kind) const;
  // Returns the message that fits and is due first, or null. Held messages come last.
  const sim::MessageView* message(const std::function<bool(const sim::MessageView&)>& fits) const;
};

bool goes(const sim::MessageView& message, NodeId from, NodeId to);
bool goes(const Fact& fact, NodeId from, NodeId to);
// Returns the arrival of the message that the node was handling when the fact happened, or null.
const Fact* arrival_behind(const Moment& moment, const Fact& fact);

}  // namespace analysis
