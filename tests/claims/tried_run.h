// A run's record, with the trials of trial.h at any of its events. Each trial is made only once.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "tests/claims/record.h"
#include "tests/claims/trial.h"

namespace claims {

class TriedRun : public Record {
 public:
  explicit TriedRun(const session::Recording& recording)
      : Record(recording), recording_(recording) {}

  const session::Recording& recording() const { return recording_; }
  const sim::Cluster& cluster(Event at) const { return moment(at).cluster; }

  // True if both nodes run, and messages get from each to the other.
  bool can_talk(NodeId one, NodeId other, Event at) const;
  // True if the sender's messages get to the receiver, or would if both ran.
  bool gets_through(NodeId from, NodeId to, Event at) const;
  bool can_commit(NodeId leader, Event at) const;
  bool can_win(NodeId node, Event at) const;
  bool can_elect(Event at) const;
  bool is_lost(EntryName entry, Event at) const;

  // Each is true if the first violation goes away in a replay without that fault.
  bool violation_needs(raft::Mistake mistake) const;
  bool violation_needs_a_lost_disk() const;
  // True if the run up to there takes another course with the mistake switched off.
  bool differs_without(raft::Mistake mistake, Event by) const;

 private:
  struct Moment {
    sim::Cluster cluster;
    std::map<std::pair<NodeId, NodeId>, bool> carries{};
    std::map<NodeId, bool> commits{}, wins{};
    std::map<EntryName, bool> lost{};
    std::optional<bool> elects{};
  };
  Moment& moment(Event at) const;
  bool is_cured_by(const trial::Edit& edit) const;

  session::Recording recording_;
  mutable std::optional<session::Session> session_;
  mutable std::map<Event, Moment> moments_;
  mutable std::map<raft::Mistake, std::unique_ptr<TriedRun>> corrected_;
};

}  // namespace claims
