// Tracks entries that were overwritten or lost in a crash, for as long as the picture shows them.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "app/pictures/desk_picture/gone_entry.h"
#include "app/simulation/session/session.h"

namespace explain {

class GoneEntries {
 public:
  // Processes the new facts. The cost is proportional to their number.
  void update(const std::deque<sim::Fact>& facts, const sim::ClusterView& view,
              const std::vector<session::Milestone>& moments);
  // Returns the removed entries. Each stays listed until the run passes the next key moment, such
  // as a new leader or a crash (see session::is_moment()).
  const std::vector<scene::GoneEntry>& list() const { return list_; }

 private:
  using Tail = std::map<std::uint64_t, raft::EntryPtr>;
  void forget_crash(raft::NodeId node);
  void drop(std::size_t place);
  void see(const sim::Fact& fact);
  void take(raft::NodeId node, std::uint64_t first, bool crash, const sim::Position& at);

  std::map<raft::NodeId, Tail> tails_;  // the newest entries of each log
  // Crashed nodes whose lost entries are not known yet, and when they crashed.
  std::map<raft::NodeId, sim::Position> crashed_;
  std::set<raft::NodeId> wiped_;  // their last crash has destroyed the disk
  std::vector<scene::GoneEntry> list_;
  std::vector<sim::Position> when_;  // when_[i] is when list_[i] was removed
  std::uint64_t last_ = 0;           // id of the newest fact seen
};

}  // namespace explain
