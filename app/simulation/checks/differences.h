// Finds where a student's Raft differs from Raft's rules, in a run of an own core or in a trace
// (docs/own-core.md). Stops, questions and `core check` all read this one list.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace check {

// One value of a node before an event, and after it: as Raft demands, and as the core has it.
struct ComparedValue {
  std::string name{};  // "next"
  std::string before{}, demanded{}, actual{};
};

struct Difference {
  std::string_view name{};  // of its kind, for JSON: "refused-again". Static storage
  sim::Position at{};  // just after the event in which the core has acted wrongly, or not at all
  sim::Position evidence{};  // from here on the run proves it; never before `at`
  raft::NodeId node{};       // whose core differs
  raft::NodeId peer{};       // the other node that it is about, if any
  bool suspicion = false;    // it rests on waiting, and fails nothing
  // A clause that stands alone: "n3 has refused 28 appends, and n1 has not gone back".
  words::Phrase text{};
  // Short sentences that stand side by side: what Raft demands, and what the core has done.
  words::Phrase rule{}, deed{};
  std::string_view cite{};  // "figure 2" or "§5.3". Static storage
  std::optional<ComparedValue> value{};
};

class RuleWatch;

// Finds the differences of an own core. Give it all facts of the run from its start. Later evidence
// adds differences at earlier events, and may change or withdraw some. A trace's differences come
// from the same rules: see trace_differences.h.
class DifferenceFinder {
 public:
  DifferenceFinder();
  DifferenceFinder(const DifferenceFinder& other);
  DifferenceFinder(DifferenceFinder&& other) noexcept;
  DifferenceFinder& operator=(const DifferenceFinder& other);
  DifferenceFinder& operator=(DifferenceFinder&& other) noexcept;
  ~DifferenceFinder();

  void on_fact(const sim::Fact& fact);
  // Call it after each event, even one that left no fact. Cluster::nodes_view() is enough.
  void after_event(const sim::ClusterView& view);
  // Rises whenever found() changes. Unlike found(), it costs nothing.
  std::uint64_t changes() const;
  // Ordered by `at`. The list is made anew after each change.
  const std::vector<Difference>& found() const;

 private:
  RuleWatch& watch();

  std::unique_ptr<RuleWatch> watch_;  // null until it is needed
  mutable std::vector<Difference> found_;
  mutable std::uint64_t listed_ = 0;  // changes() when `found_` was made
};

}  // namespace check
