// Counts the writes that a run commits from now on, and those of them that it loses afterwards.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace host {

class WriteLedger {
 public:
  explicit WriteLedger(const sim::ClusterView& view) : seen_(view.commit.value) {}

  // Call at least once in each election timeout, so that no leader comes and goes unseen.
  void look(const sim::ClusterView& view);
  std::uint64_t committed() const { return writes_.size(); }
  // A write is lost if a later leader lacks it, or if a node has committed another entry in its
  // place.
  std::uint64_t lost() const;

 private:
  struct Write {
    raft::Index index;
    raft::Term term;
    raft::Term committed_by;  // the term of the node at which we saw it committed
    bool lost = false;
  };
  static bool has_lost(const sim::NodeView& node, const Write& write);

  std::uint64_t seen_;
  std::vector<Write> writes_;
};

}  // namespace host
