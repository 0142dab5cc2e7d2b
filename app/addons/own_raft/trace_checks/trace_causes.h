// Finds mistakes in a trace before they break a property:
// - a vote for a candidate with an older log (paper 5.4.1);
// - an entry of an older term that is committed by counting replicas (5.4.2, figure 8);
// - a vote that is lost in a restart, or that a server of a lab clears within its term;
// - a leader that never backs up to where a follower's log matches its own (5.3; refusals.h).
// Each mistake is reported under the property that it would break. Where information is missing,
// the checks assume that the nodes behaved correctly.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/addons/own_raft/trace_checks/told_logs.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_checks/trace_differences.h"
#include "app/addons/own_raft/trace_checks/trace_holders.h"
#include "app/addons/own_raft/trace_checks/trace_old_leaders.h"
#include "app/addons/own_raft/trace_checks/trace_seen.h"
#include "app/simulation/checks/checker_set.h"
#include "app/simulation/checks/model.h"

namespace check {

class TraceCauses {
 public:
  TraceCauses(const Seen& seen, CheckerSet& checkers);

  // Call this with each line and its fact, before the checks and the model see them.
  void look(const TraceRecord& record, const sim::Fact& fact);
  void finish();
  TraceDifferences& differences() { return differences_; }

 private:
  struct Candidacy {
    Term term;
    LogEnd end;
  };
  // A violation that later lines may withdraw.
  struct Pending {
    Violation violation;
    Term term;
  };

  void see_candidacy(const TraceRecord& record, const sim::Fact& fact);
  void see_own_vote(const TraceRecord& record, const sim::Fact& fact);
  void forget_unstored_votes(const sim::Fact& restart);
  void see_vote(const TraceRecord& record, const sim::Fact& fact);
  void settle_vote(const sim::Fact& fact);
  void see_lost_vote(const TraceRecord& record, const sim::Fact& fact);
  void see_commit(const sim::Fact& fact);
  void settle_commit(const sim::Fact& fact);

  CheckerSet& checkers_;
  const Model& model_;
  Findings& findings_;
  const Seen& seen_;
  ToldLogs logs_;
  TraceDifferences differences_;
  TraceHolders holders_;
  TraceOldLeaders old_leaders_;
  // The terms in which each node has been a candidate without winning, since its last start.
  std::map<NodeId, std::set<Term>> candidacies_;
  std::map<NodeId, Candidacy> candidates_;
  // Votes that are not counted yet, in a trace without vote replies. Such a vote counts unless the
  // node's next line is a crash, a halt or a start.
  std::map<NodeId, sim::Fact> votes_;
  std::map<NodeId, Term> leads_;  // the last term in which a line showed the node as leader
  std::map<NodeId, Pending> old_commits_;
  Index committed_;  // the highest commit index of any node so far
};

}  // namespace check
