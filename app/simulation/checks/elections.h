// election-safety: at most one leader per term (paper 5.2).
// vote-once: a node votes for at most one candidate in a term, even across crashes (paper figure 2,
// votedFor).
#pragma once

#include <map>
#include <utility>

#include "app/simulation/checks/model.h"

namespace check {

class ElectionChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);
  // Records a vote that counts (see ballots_). Reports a violation if the node has already voted
  // for another candidate in that term.
  void voted(const sim::Fact& now, Term term, NodeId candidate, Findings& findings);
  // Forgets a recorded vote that a crash erased before any node could rely on it.
  void forget_vote(NodeId node, Term term) { ballots_.erase({node, term}); }

 private:
  struct Ballot {
    NodeId candidate;
    Source source;
  };

  void led(const sim::Fact& fact, Findings& findings);

  std::map<Term, Source> leaders_;
  // The votes that count, because they are on a disk or were sent in a reply. A vote that was only
  // in memory when its node crashed does not count.
  std::map<std::pair<NodeId, Term>, Ballot> ballots_;
};

}  // namespace check
