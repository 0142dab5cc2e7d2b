// What Raft itself assumes. The swarm gives every command that this one list allows, so whatever
// fails there is a bug. docs/explore.md repeats the list for users.
// Add nothing for the sake of a seed, unless the paper or the thesis assumes it.
//
// Safety assumes that
// - nodes follow the rules (paper section 2): no `mistake`, and no `read=local`;
// - disks keep what they have confirmed (thesis section 3.8): they may fail and rot, but never lie,
//   misdirect a write, or come back empty;
// - a run with lease reads has true clocks (thesis section 6.4.1): no `clock` or `pause`;
// - without conf-change-validation, the operator makes one valid change of members at a time
//   (thesis section 4.1).
//
// Progress assumes that
// - a majority works (paper section 2). So rot hits only a minority of every set of voters, and in
//   the end a majority runs with quick disks. The other nodes may stay as they are;
// - in the end, messages and heartbeats beat every election timeout, and no wait is endless (paper
//   section 5.6). Clocks and timeouts may still differ;
// - a removed node runs for as long as it may be needed (thesis section 4.2.2). Then it is shut
//   down, unless the others ignore it, as they do with check-quorum and a leader (thesis
//   section 4.2.3).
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

  // No run may have both. The one that comes first stays.
  bool has_leases_ = false;
  bool has_false_clocks_ = false;
  Nodes rotten_ = 0;
  std::vector<Nodes> voter_sets_;  // all that the run has had, or may get by a proposed change
};

// Returns the commands after which the timing is as progress assumes, and a follower can catch up
// within the healing's patience. All else stays as odd as it is. `sound` is a set of nodes.
std::vector<sim::Command> timely_options(const sim::ClusterView& view, std::uint16_t sound);

// Returns the most ticks that a running node needs for an election timeout and a write.
std::uint64_t longest_timeout(const sim::ClusterView& view);

}  // namespace fuzz
