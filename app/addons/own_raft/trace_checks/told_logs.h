// Tracks where each node's log ends according to a trace. If lines are missing from the trace, the
// model's log is wrong. We notice that when a line states a last index that differs from the
// model's.
#pragma once

#include <map>
#include <optional>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/simulation/checks/model.h"

namespace check {

struct LogEnd {
  Term term;  // compared first: the log with the later term is newer
  Index index;
  auto operator<=>(const LogEnd&) const = default;
};

class ToldLogs {
 public:
  // Call this for each line, before the model is updated with it.
  void look(const TraceRecord& record, const sim::Fact& fact, const Model& model);
  // Returns nullopt if the trace does not say where the log ends, or if it disagrees with the
  // model.
  std::optional<LogEnd> end_of(NodeId node, const Model& model) const;

 private:
  // The last index that a line stated for each node. nullopt: trust the model.
  std::map<NodeId, std::optional<Index>> ends_;
};

}  // namespace check
