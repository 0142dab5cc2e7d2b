// Watches a replay, and remembers which line has caused each fault that is in force.
#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "app/explaining/script/reason.h"
#include "app/explaining/script/run.h"
#include "app/simulation/analysis/reach.h"

namespace script {

class FaultLines {
 public:
  // `lines` must outlive this object.
  explicit FaultLines(const std::vector<Line>& lines) : lines_(lines) {}

  // Call it after each event.
  void look(session::Session& session);
  // Names an obstacle of this moment, with its line if that is known.
  words::Phrase words_for(const analysis::Obstacle& obstacle) const;
  // Returns the events that stopped the nodes and disturbed the links which are still so.
  std::vector<why::Cause> in_force() const;
  // Returns the commands so far that switched on a mistake, or made a disk lose data.
  const std::vector<why::Cause>& against_rules() const { return against_rules_; }

 private:
  struct Origin {
    analysis::Obstacle::Kind kind{};
    std::size_t line = 0;  // 0 if no command did it, as when a node halts
    why::Cause cause{};
  };

  const std::vector<Line>& lines_;
  // By the two ends of a link. A node's own fault has no second end.
  std::map<std::pair<raft::NodeId, raft::NodeId>, Origin> origins_;
  std::map<std::pair<sim::Endpoint, sim::Endpoint>, why::Cause>
      link_settings_;  // the latest `link`
  std::vector<why::Cause> against_rules_;
};

}  // namespace script
