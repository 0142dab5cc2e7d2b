// Finds mistakes in a trace before they break a property:
// - a vote for a candidate with an older log (paper 5.4.1);
// - an entry of an older term that is committed by counting replicas (5.4.2, figure 8);
// - a vote that is lost in a restart;
// - a leader that never backs up to where a follower's log matches its own (5.3).
// Each mistake is reported under the property that it would break. Where information is missing,
// the checks assume that the nodes behaved correctly.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/simulation/checks/checker_set.h"
#include "app/simulation/checks/model.h"
#include "app/simulation/checks/told_logs.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/checks/trace_holders.h"
#include "app/simulation/checks/trace_old_leaders.h"
#include "app/simulation/checks/trace_seen.h"

namespace check {

class TraceCauses {
 public:
  TraceCauses(const Seen& seen, CheckerSet& checkers);

  // Call this with each line and its fact, before the checks and the model see them.
  void look(const TraceRecord& record, const sim::Fact& fact);
  void finish();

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
  // Tracks a leader's search for the index at which one follower's log matches its own.
  struct Walk {
    Term term;
    std::optional<Index> before;  // the index before the entries of the last append
    bool refused = false;         // the follower has refused since that append
    std::uint64_t times = 0;      // how often the follower has refused that append
    Source first;                 // the first of those refusals
    // `open` counts the unanswered appends. `late` counts those among them that had an earlier
    // value of `before`. Few traces say which append a refusal answers, so the next `late` refusals
    // are taken to answer those older appends.
    std::uint64_t open = 0, late = 0;

    void begin(Term in, std::optional<Index> entry);
  };

  void see_candidacy(const TraceRecord& record, const sim::Fact& fact);
  void see_own_vote(const TraceRecord& record, const sim::Fact& fact);
  void forget_unstored_votes(const sim::Fact& restart);
  void see_vote(const TraceRecord& record, const sim::Fact& fact);
  void settle_vote(const sim::Fact& fact);
  void see_restart(const TraceRecord& record, const sim::Fact& fact);
  void see_commit(const sim::Fact& fact);
  void settle_commit(const sim::Fact& fact);
  void see_answer(const TraceRecord& record, const sim::Fact& fact);
  void see_append(const TraceRecord& record, const sim::Fact& fact);
  void refused_again(Walk& walk, NodeId leader, NodeId follower, Index before,
                     const sim::Fact& fact);

  CheckerSet& checkers_;
  const Model& model_;
  Findings& findings_;
  const Seen& seen_;
  ToldLogs logs_;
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
  Index committed_;                   // the highest commit index of any node so far
  std::set<std::uint64_t> refusals_;  // the numbers of the messages that are refusals
  std::map<std::pair<NodeId, NodeId>, Walk> walks_;
  // By leader and follower. A stall is withdrawn if that follower later accepts the leader's
  // entries, because some programs ignore the refusals of their heartbeats and still catch it up.
  std::map<std::pair<NodeId, NodeId>, Pending> stalls_;
};

}  // namespace check
