// A follower rejects the appends of a leader whose term is over (paper 5.1). If it acknowledges
// one, that leader may commit an entry which the new leader lacks. For traces.
//
// A reply that only waited for the disk while the term changed is no such mistake.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "app/checking/checks/checker_set.h"
#include "app/checking/checks/trace.h"

namespace check {

class TraceOldLeaders {
 public:
  TraceOldLeaders(const std::vector<TraceRecord>& trace, const Model& model, CheckerSet& checkers);

  // A line, before the model has taken it in.
  void look(const TraceRecord& record, const sim::Fact& fact);

 private:
  // The requests of one leader that a follower has received and not answered.
  struct Requests {
    std::uint64_t current = 0;
    std::uint64_t outdated = 0;
    std::optional<Term> newest_outdated;  // its term, if the last one to arrive was outdated
  };

  // The last term that the node has led, if that is below `term` and it never leads `term`.
  std::optional<Term> deposed_in(NodeId leader, Term term) const;
  void see_request(const TraceRecord& record, const sim::Fact& fact);
  void see_reply(const TraceRecord& record, const sim::Fact& fact);
  // Takes the request that a reply answers off the count. Returns its term if it was outdated.
  static std::optional<Term> answer(Requests& requests, bool acknowledges);
  bool took_later(NodeId follower, Term term, Index index) const;
  void report(const sim::Fact& fact, NodeId leader, Term old_term);

  const Model& model_;
  CheckerSet& checkers_;
  std::set<std::pair<NodeId, Term>> leaderships_;          // in the whole trace
  std::map<NodeId, Term> last_led_;                        // up to the line at hand
  std::map<NodeId, std::map<NodeId, Requests>> requests_;  // by follower, then by leader
  std::map<NodeId, std::map<Term, Index>> longest_logs_;   // of each node, up to each of its terms
  std::set<std::pair<NodeId, Term>> reported_;
};

}  // namespace check
