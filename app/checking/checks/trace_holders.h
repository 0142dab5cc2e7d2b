// Who holds which entry. A leader may commit what a majority holds, and counts on what it was told:
// two mistakes that break nothing yet are named here, a follower that removes what it has
// acknowledged, and a leader that commits what no majority holds. For traces.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "app/checking/checks/checker_set.h"
#include "app/checking/checks/told_logs.h"

namespace check {

class TraceHolders {
 public:
  TraceHolders(const std::vector<TraceRecord>& trace, const Model& model, const ToldLogs& logs,
               CheckerSet& checkers);

  // A line, before the model has taken it in.
  void look(const TraceRecord& record, const sim::Fact& fact);
  // After the last line.
  void finish();

 private:
  struct Promise {
    Term term;  // in which it was given; its leader has the entries
    Index index;
    Source source;
  };
  struct Removal {
    Index index;
    Term term;  // of the entry
    Violation violation;
    Index committed;  // the last committed entry among those removed; 0: none
    Term committed_term;
  };

  void see_answer(const TraceRecord& record, const sim::Fact& fact);
  void see_removal(const sim::Fact& fact);
  // `last`: where the log ends by the line at hand, if it says so.
  void settle_removal(NodeId node, std::optional<Index> last);
  void settle_removal_at_crash(NodeId node);
  void see_commit(const sim::Fact& fact);

  const Model& model_;
  const ToldLogs& logs_;
  CheckerSet& checkers_;
  std::map<NodeId, std::set<NodeId>> peers_;  // whom each sends to
  bool counts_ = true;                        // the servers are known, and what they do is in order
  std::map<NodeId, Promise> promises_;
  std::map<NodeId, Removal> removals_;  // whose entry may come back at once
  std::map<NodeId, Term> told_;         // the last term of a leader in which it committed too much
};

}  // namespace check
