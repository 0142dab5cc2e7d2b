#include "app/addons/own_raft/trace_checks/told_logs.h"

namespace check {

using sim::FactKind;

void ToldLogs::look(const TraceRecord& record, const sim::Fact& fact, const Model& model) {
  if (fact.kind == FactKind::kDurable) {
    // The disk may lag behind the log, but it cannot hold an entry that was never in the log.
    if (record.last && *record.last > model.node(fact.node).log.last()) {
      ends_[fact.node] = record.last;
    }
  } else if (record.last) {
    ends_[fact.node] = record.last;
  } else if (fact.kind == FactKind::kAppend && !fact.entries.empty()) {
    ends_[fact.node] = fact.entries.back()->index;
  } else if (fact.kind == FactKind::kTruncate || fact.kind == FactKind::kSnapshot ||
             fact.kind == FactKind::kRestart) {
    const auto known = ends_.find(fact.node);
    if (known != ends_.end()) known->second.reset();
  }
}

std::optional<LogEnd> ToldLogs::end_of(NodeId node, const Model& model) const {
  const NodeLog& log = model.node(node).log;
  const LogEnd end{log.term_at(log.last()), log.last()};
  const auto stated = ends_.find(node);
  const bool agrees = stated != ends_.end() && (!stated->second || stated->second == end.index);
  if (!agrees || (end.index.value > 0) != (end.term.value > 0)) return std::nullopt;
  return end;
}

}  // namespace check
