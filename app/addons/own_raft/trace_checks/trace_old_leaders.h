// Finds a follower in a trace that acknowledges an append of a leader whose term is over (paper
// 5.1). That leader may then commit an entry which the new leader lacks. It is not a mistake if the
// follower accepted the append in time, and its reply then waited for the disk.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_checks/trace_differences.h"
#include "app/addons/own_raft/trace_checks/trace_seen.h"

namespace check {

class TraceOldLeaders {
 public:
  TraceOldLeaders(const Seen& seen, const Model& model, TraceDifferences& differences);

  // Call this for each line, before the model is updated with it.
  void look(const TraceRecord& record, const sim::Fact& fact);

 private:
  // Counts the requests from one leader that a follower has received and not answered.
  struct Requests {
    std::uint64_t current = 0;
    std::uint64_t outdated = 0;
    // The term of the last request, if it came from a leader whose term was over.
    std::optional<Term> newest_outdated;
  };

  // Returns the last term in which `leader` has led, if that is below `term`. Returns nullopt if it
  // is also the leader of `term` anywhere in the trace.
  std::optional<Term> deposed_in(NodeId leader, Term term) const;
  void see_request(const TraceRecord& record, const sim::Fact& fact);
  void see_reply(const TraceRecord& record, const sim::Fact& fact);
  // Removes one request from the counts, because a reply has answered it. Returns the request's
  // term if that term was over.
  static std::optional<Term> answer(Requests& requests, bool acknowledges);
  bool took_later(NodeId follower, Term term, Index index) const;
  void report(const sim::Fact& fact, NodeId leader, Term old_term);

  const Model& model_;
  TraceDifferences& differences_;
  const std::set<std::pair<NodeId, Term>>&
      leaderships_;                  // every leader and term in the whole trace
  bool knows_leaders_;               // each leader's term is known
  std::map<NodeId, Term> last_led_;  // the last term that each node has led so far
  std::map<NodeId, std::map<NodeId, Requests>> requests_;  // by follower, then by leader
  // For each node and term, the highest last index that the node's log had up to that term.
  std::map<NodeId, std::map<Term, Index>> longest_logs_;
  std::set<std::pair<NodeId, Term>> reported_;
};

}  // namespace check
