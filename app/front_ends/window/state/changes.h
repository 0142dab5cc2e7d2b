// Tracks what the last step changed, so that panels can highlight it.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/desk_picture/simple_logs.h"
#include "app/simulation/cluster/view.h"

namespace ui {

class Changes {
 public:
  // Call remember() before a step and note() after it.
  void remember(const sim::ClusterView& view);
  void note(const sim::ClusterView& view);
  // Removes the highlights. Call it when time runs.
  void unmark() { changed_.clear(); }
  // Drops all remembered state. Call it after a jump in time.
  void forget();

  const std::vector<scene::ChangedIndexes>& changed() const { return changed_; }

 private:
  struct Figures {
    std::uint64_t durable = 0, commit = 0, applied = 0;
  };
  std::map<raft::NodeId, Figures> before_;
  std::vector<scene::ChangedIndexes> changed_;
};

}  // namespace ui
