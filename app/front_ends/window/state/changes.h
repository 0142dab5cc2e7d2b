// Tracks what the last step changed, so that panels can highlight it. Also tracks how far each
// timer is between two ticks.
#pragma once

#include <map>
#include <vector>

#include "app/pictures/scene/logs.h"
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
  // Call once per frame. Interpolates the timers between ticks, so that their arcs move smoothly.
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
