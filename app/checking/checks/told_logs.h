// Where the logs of a trace end, as far as it tells. A model of them is wrong where lines are
// missing: what a line says of a log's last index shows it.
#pragma once

#include <map>
#include <optional>

#include "app/checking/checks/model.h"
#include "app/checking/checks/trace.h"

namespace check {

struct LogEnd {
  Term term;  // first: the one with the later term is newer
  Index index;
  auto operator<=>(const LogEnd&) const = default;
};

class ToldLogs {
 public:
  // A line, before the model has taken it in.
  void look(const TraceRecord& record, const sim::Fact& fact, const Model& model);
  // nullopt: not told.
  std::optional<LogEnd> end_of(NodeId node, const Model& model) const;

 private:
  // As the last line said; nullopt: where the model has it.
  std::map<NodeId, std::optional<Index>> ends_;
};

}  // namespace check
