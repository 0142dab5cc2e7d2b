// Finds two mistakes in a trace before they break a property: a follower removes an entry that it
// has acknowledged, or a leader commits an entry that no majority holds.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "app/addons/own_raft/trace_checks/told_logs.h"
#include "app/addons/own_raft/trace_checks/trace_differences.h"
#include "app/addons/own_raft/trace_checks/trace_seen.h"

namespace check {

class TraceHolders {
 public:
  TraceHolders(const Seen& seen, const ToldLogs& logs, const Model& model,
               TraceDifferences& differences);

  // Call this for each line, before the model is updated with it.
  void look(const TraceRecord& record, const sim::Fact& fact);
  void finish();

 private:
  struct Promise {
    Term term;  // the term of the acknowledgement
    Index index;
    Source source;
  };
  struct Removal {
    Index index;
    Term term;  // the entry's term
    Violation violation;
    Index committed;  // the last committed entry among those removed; 0: none
    Term committed_term;
  };

  void see_answer(const TraceRecord& record, const sim::Fact& fact);
  void see_removal(const sim::Fact& fact);
  // `last` is the last index of the log, if the current line states it.
  void settle_removal(NodeId node, std::optional<Index> last);
  void settle_removal_at_crash(NodeId node);
  void see_commit(const sim::Fact& fact);

  const Model& model_;
  const ToldLogs& logs_;
  TraceDifferences& differences_;
  const std::map<NodeId, std::set<NodeId>>& peers_;  // see Seen::peers
  // True if the members are fixed and the lines are in order, so an entry's copies can be counted.
  bool counts_;
  std::map<NodeId, Promise> promises_;
  // Removed entries that are not reported yet, because the node may append them again at once.
  std::map<NodeId, Removal> removals_;
  std::map<NodeId, Term> reported_;  // the last term with a violation, for each leader
};

}  // namespace check
