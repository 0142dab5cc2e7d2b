// What the last step changed, which the panels mark, and how far each timer is between two ticks.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/logs.h"
#include "app/simulation/cluster/view.h"

namespace ui {

class Changes {
 public:
  // Before a step, and behind it.
  void remember(const sim::ClusterView& view);
  void note(const sim::ClusterView& view);
  // Time has passed: nothing is marked.
  void unmark() { changed_.clear(); }
  // Time stands somewhere else: nothing that was remembered holds.
  void forget();
  // Each frame. Timers count whole ticks; between two of them the arc goes on evenly.
  void follow_ticks(const sim::ClusterView& view);

  const std::vector<scene::LogsInput::Changed>& changed() const { return changed_; }
  const std::map<raft::NodeId, float>& tick_share() const { return tick_share_; }

 private:
  struct Figures {
    std::uint64_t durable = 0, commit = 0, applied = 0;
  };
  struct Ticked {
    std::uint64_t elapsed = 0;
    sim::Instant at;
  };
  std::map<raft::NodeId, Figures> before_;
  std::vector<scene::LogsInput::Changed> changed_;
  std::map<raft::NodeId, Ticked> ticked_;
  std::map<raft::NodeId, float> tick_share_;
};

}  // namespace ui
