// Entries that were replaced or taken by a crash, for as long as the picture shows them.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "app/pictures/scene/story_logs.h"
#include "app/simulation/session/session.h"

namespace explain {

class GoneEntries {
 public:
  // Takes over what is new. Cost: in proportion to the new facts.
  void update(const std::deque<sim::Fact>& facts, const sim::ClusterView& view,
              const std::vector<session::Milestone>& moments);
  // Up to the next moment behind the one in which they went.
  const std::vector<scene::GoneEntry>& list() const { return list_; }

 private:
  using Tail = std::map<std::uint64_t, raft::EntryPtr>;
  void see(const sim::Fact& fact);
  void take(raft::NodeId node, std::uint64_t first, bool crash, const sim::Position& at);

  std::map<raft::NodeId, Tail> tails_;  // the newest entries of each log
  std::set<raft::NodeId> crashed_;      // whose disk has not told yet what it kept
  std::vector<scene::GoneEntry> list_;
  std::vector<sim::Position> when_;  // [i] is of list_[i]
  std::uint64_t last_ = 0;           // id of the newest fact seen
};

}  // namespace explain
