// The facts of a run that have decided something: terms, roles, votes, entries, commits, members,
// stops and what clients have met. Heartbeats are left out, so they reach much further back than
// the latest facts of a session.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// Facts are compared by their ids. A function that returns a fact returns null if there is none, or
// if it is too old to be kept. A fact stays valid until the next on_fact().
class Past {
 public:
  using Fits = std::function<bool(const Fact&)>;
  static constexpr std::uint64_t kNow = UINT64_MAX;

  // Takes the members with which the nodes have booted.
  void begin(const ClusterView& view);
  void on_fact(const Fact& fact);

  // False once old facts have been dropped. A missing fact then proves nothing.
  bool is_whole() const { return whole_; }
  const Fact* latest(const Fits& fits, std::uint64_t before = kNow) const;
  const Fact* latest(NodeId node, FactKind kind, std::uint64_t before = kNow) const;
  const Fact* first(const Fits& fits, std::uint64_t after = 0) const;
  std::vector<const Fact*> all(const Fits& fits, std::uint64_t after = 0) const;

  // Returns the fact in which a node became the leader of this term.
  const Fact* win_of(raft::Term term) const;
  // Returns the crash, the halt or the change of role that has ended this leadership.
  const Fact* end_of(const Fact& win) const;
  // Returns the elections and pre-votes that the node has started without following a leader in
  // between, oldest first. The last of them is `start`.
  std::vector<const Fact*> tries_up_to(const Fact& start) const;
  // Returns the node's first append of the entry. For no node, that is the leader's.
  const Fact* append_of(EntryId entry, NodeId node = {}) const;
  // Returns the members that the fact's node had just before it. Null if they are not known.
  const raft::ConfState* members_before(const Fact& fact) const;

  struct Heard {
    NodeId leader{};
    sim::Position at{};
  };
  // Returns the last message that the node had received from a leader when it started to campaign.
  std::optional<Heard> last_heard(const Fact& start) const;

 private:
  std::deque<Fact> facts_;
  bool whole_ = true;
  raft::ConfState first_members_;
  std::map<NodeId, Heard> heard_;
  std::map<std::uint64_t, Heard> heard_before_;  // by the id of a start
};

// True if a node becomes a candidate or a pre-candidate in this fact.
bool starts_campaign(const Fact& fact);
bool wins_election(const Fact& fact);
// True if a node refuses or ignores a request for its vote or pre-vote.
bool denies_vote(const Fact& fact);

}  // namespace analysis
