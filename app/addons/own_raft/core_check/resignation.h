// A correct leader may step down when it hears no majority (check-quorum). A scenario that still
// needs this leader then waits in vain, and that is not a failure.
#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "app/simulation/cluster/fact.h"

namespace core_check {

class ResignationWatch {
 public:
  explicit ResignationWatch(std::size_t nodes) : nodes_(nodes) {}

  void on_fact(const sim::Fact& fact);
  // Call it when the scenario starts an election, and so no longer needs its last leader.
  void forget() { resigned_.reset(); }
  // Returns the newest leader if it has stepped down by itself, after a time without a majority.
  std::optional<raft::NodeId> resigned() const { return resigned_; }

 private:
  struct Leader {
    raft::NodeId id;
    raft::Term term;
    sim::Instant since;
    std::map<raft::NodeId, sim::Instant> heard{};
    bool missed_majority = false;
  };

  bool hears_majority(const Leader& leader, sim::Instant now) const;

  std::size_t nodes_;
  raft::Term last_led_;
  std::optional<Leader> leader_;
  std::optional<raft::NodeId> resigned_;
};

}  // namespace core_check
