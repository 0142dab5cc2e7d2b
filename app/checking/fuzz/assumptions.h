// What Raft itself assumes. The swarm gives every command that this one list allows, so whatever
// fails there is a bug. docs/explore.md repeats the list for users.
//
// Safety assumes that
// - nodes follow the rules: no `mistake`, and no `read=local`;
// - disks are honest: they may fail and rot, but never lie, misdirect a write, or come back empty;
// - a run with lease reads has true clocks: no `clock` or `pause`;
// - a session outlives its retries: with a small session-limit, no write is sent twice;
// - without conf-change-validation, the operator makes one valid change of members at a time.
//
// Progress assumes that
// - the nodes whose data has rotted are a minority of every set of voters;
// - in the end, messages and disks beat the timeouts (timely_options), and removed nodes are shut
//   down (healing.h);
// - without pre-vote, nodes that disagree about the members draw their timeouts from one interval
//   (section 5.2). Otherwise a node with outdated members and a shorter timeout raises its term
//   faster than a candidate that it does not know of can ask for its vote.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace fuzz {

class Assumptions {
 public:
  explicit Assumptions(std::uint64_t nodes);
  // Returns false if the command would break an assumption. Otherwise it counts as given.
  bool allow(const sim::Command& command, const sim::ClusterView& view);

 private:
  using Nodes = std::uint16_t;  // a set of sim::node_bit()

  bool allow_change(const raft::ConfChange& change, const sim::ClusterView& view);
  bool allow_disk_fault(const sim::DiskFault& fault);

  // Two things that no run may have both of. The one that comes first stays.
  struct Either {
    bool first = false;
    bool second = false;
  };
  Either leases_or_false_clocks_;
  Either few_sessions_or_retries_;
  Nodes rotten_ = 0;
  std::vector<Nodes> voter_sets_;  // all that the run has had, or may get by a proposed change
};

// Returns the `set` commands after which messages, disks and timeouts are in the order that
// progress needs (paper section 5.6). All other options stay as odd as they are.
std::vector<sim::SetOption> timely_options(const sim::ClusterView& view);

}  // namespace fuzz
