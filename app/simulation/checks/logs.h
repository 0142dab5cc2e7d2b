// leader-append-only (paper 5.3): a leader never overwrites or deletes entries of its log.
// log-matching (5.3): two logs that hold an entry of the same index and term agree up to it.
// disk-log-matching: log matching also holds for entries written to a disk or read from it.
// leader-completeness (5.4): an entry committed in a term is in the log of every leader of a later
// term.
#pragma once

#include <map>

#include "app/simulation/checks/entry_matcher.h"
#include "app/simulation/checks/model.h"

namespace check {

class LogChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);

 private:
  struct Election {
    Source source;
    NodeLog log;  // the leader's log at its election; shares storage with the model
  };
  struct Commit {
    Index index;
    Term term;  // the entry's term
    Source source;
  };

  void removed(const sim::Fact& fact, const NodeModel& node, Index first, Findings& findings);
  void booted(const sim::Fact& fact);
  void led(const sim::Fact& fact, const NodeModel& node, Findings& findings);
  void committed(const sim::Fact& fact, const NodeModel& node, Findings& findings);
  static void require(const sim::Fact& now, Term led, const Source& leader, const NodeLog& log,
                      Term committed_in, const Commit& commit, bool leader_first,
                      Findings& findings);

  EntryMatcher matcher_{Property::kLogMatching};
  EntryMatcher disk_matcher_{Property::kDiskLogMatching};
  std::map<Term, Election> elections_;  // only the newest kElectionsKept
  // The highest committed entry of each term. A new commit replaces the records of earlier terms
  // that have the same or a lower index.
  std::map<Term, Commit> commits_;
};

}  // namespace check
