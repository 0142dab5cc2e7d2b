// A World is a cluster together with the checkers that have watched it since the boot. A checkpoint
// is a copy of a World. The clients' history is part of the cluster.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "app/simulation/analysis/reach.h"
#include "app/simulation/checks/checker_set.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/cluster/cluster.h"

namespace decisions {
class Recorder;
struct Segment;
}  // namespace decisions

namespace session {

// Returns the kStart facts of a newly booted cluster, which hold each node's log and members. The
// cluster cannot report them itself, because nothing listens to it while it boots.
std::vector<sim::Fact> start_facts(const sim::Cluster& booted);

class World : private sim::FactSink {
 public:
  explicit World(sim::Cluster booted);
  World(const World&) = delete;
  World& operator=(const World&) = delete;
  ~World() override;
  // The copy behaves like this world from here on, but has no observer and records no decisions.
  std::unique_ptr<World> clone() const;

  // The observer gets each fact after the checkers. It may be null and is not owned.
  void set_observer(sim::FactSink* observer) { observer_ = observer; }

  // Each of these runs one world event and its checks. After an error nothing has changed.
  Status execute(const sim::Command& command);
  void step();  // REQUIRES: cluster().has_next()
  void watch(sim::Watchers& watchers) { cluster_.watch(&watchers); }
  // From now on, each event leaves its decisions in decided(), or no longer does.
  void record_decisions(bool on);
  const decisions::Segment* decided() const;  // null unless it records
  // From now on it records decisions, and passes those of each event to `tell`.
  void tell_decisions(std::function<void(const decisions::Segment&)> tell);
  void advance_clock(sim::Instant at) { cluster_.advance_clock(at); }

  const sim::Cluster& cluster() const { return cluster_; }
  sim::Position position() const { return cluster_.position(); }
  // What the `heal` or `mend` has done that this world has just executed.
  analysis::Repair last_repair() const { return last_repair_; }
  check::CheckerSet& checkers() { return checkers_; }
  const check::CheckerSet& checkers() const { return checkers_; }
  // Empty for the built-in core.
  const check::DifferenceFinder& differences() const { return differences_; }
  void share_equal_parts() { cluster_.share_equal_parts(); }
  // Estimates the memory that this world does not share with `before`, an earlier state of the run.
  std::uint64_t bytes_beyond(const World& before) const;

 private:
  World(sim::Cluster cluster, check::CheckerSet checkers, check::DifferenceFinder differences);
  void on_fact(const sim::Fact& fact) override;
  void check_halts();
  void check_event();

  // The cluster points to the recorder, so the recorder must be destroyed after it.
  std::unique_ptr<decisions::Recorder> recorder_;
  sim::Cluster cluster_;
  check::CheckerSet checkers_;
  check::DifferenceFinder differences_;
  bool has_program_;
  analysis::Repair last_repair_{};
  std::vector<sim::Fact> halts_;  // those of the current event
  sim::FactSink* observer_ = nullptr;
  std::function<void(const decisions::Segment&)> tell_decisions_;
};

}  // namespace session
