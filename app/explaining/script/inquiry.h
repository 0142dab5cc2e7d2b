// Explains why a scenario has failed. It replays the recording up to the failure, a few events at a
// time, so it never starts an own core.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "app/explaining/script/explanation.h"

namespace script {

// Returns the node whose own core has halted, if that is the violation. Otherwise it returns no
// node.
raft::NodeId node_of_failed_core(const session::Session& session,
                                 const check::Violation& violation);

class Inquiry {
 public:
  // The recording's active branch must begin with the run. REQUIRES: the run began, and failed.
  Inquiry(const session::Recording& recording, const Run& run);
  Inquiry(const Inquiry&) = delete;
  Inquiry& operator=(const Inquiry&) = delete;

  // Works until `more` returns false. An empty `more` never stops it. Returns true at the end.
  bool work(const std::function<bool()>& more = {});
  // Until the end, it has only a title.
  const Explanation& explanation() const { return explanation_; }

 private:
  void conclude();
  void explain_violation(const check::Violation& violation);
  void explain_parts(const scenario::Statement& failed);
  void explain_expected_violations();
  void explain_refusal();
  void look_one_event_ahead();

  std::vector<Line> lines_;
  Verdict verdict_;
  std::optional<session::Session> replay_;  // until it has reached the failure
  std::optional<sim::Cluster> ahead_;       // goes on after the failure, until `awaited_` holds
  scenario::Predicate awaited_;
  Explanation explanation_;
};

}  // namespace script
