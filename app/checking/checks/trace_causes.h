// Mistakes that show before they break a property: a vote for an older log (paper 5.4.1), an entry
// of an older term that is committed by counting (5.4.2, figure 8), a vote that a restart has lost,
// and a leader that never walks back to where a follower's log agrees with its own (5.3). They are
// told of the property that they lead to break. For traces: what is not told is taken as harmless.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "app/checking/checks/checker_set.h"
#include "app/checking/checks/model.h"
#include "app/checking/checks/told_logs.h"
#include "app/checking/checks/trace.h"
#include "app/checking/checks/trace_holders.h"
#include "app/checking/checks/trace_old_leaders.h"

namespace check {

class TraceCauses {
 public:
  TraceCauses(const std::vector<TraceRecord>& trace, CheckerSet& checkers);

  // A line and what was made of it, before anybody takes it in.
  void look(const TraceRecord& record, const sim::Fact& fact);
  // Every fact, also those that no line tells.
  void follow(const sim::Fact& fact) { model_.update(fact); }
  // Behind the last line.
  void finish();

 private:
  struct Candidacy {
    Term term;
    LogEnd end;
  };
  struct OldCommit {
    Violation violation;
    Term term;
  };
  // What a leader sends to a follower, and what comes back.
  struct Walk {
    Term term;
    std::optional<Index> before;  // the entry before those that it sent last
    bool refused = false;         // since then
    std::uint64_t times = 0;
    Source first;
    // Requests without an answer so far, and how many of them asked for something else: their
    // refusals may still come, and few say what they refuse.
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
  void add(Property property, const sim::Fact& now, words::Phrase text, FactNote earlier,
           std::vector<NodeId> nodes);

  CheckerSet& checkers_;
  Model model_;
  bool answers_arrive_ = false;  // receipts of append-replies are told
  bool told_before_ = false;     // appends say which entry is before theirs
  bool vote_replies_ = false;    // are told
  ToldLogs logs_;
  TraceHolders holders_;
  TraceOldLeaders old_leaders_;
  // The terms of each node's candidacies since it started, in which it did not come to lead.
  std::map<NodeId, std::set<Term>> candidacies_;
  std::map<NodeId, Candidacy> candidates_;
  std::map<NodeId, sim::Fact> votes_;  // that no reply tells: they count if their node lives on
  std::map<NodeId, Term> leads_;       // the term in which a node was told to lead
  std::map<NodeId, OldCommit> old_commits_;
  std::set<std::uint64_t> refusals_;  // messages
  std::map<std::pair<NodeId, NodeId>, Walk> walks_;
};

}  // namespace check
