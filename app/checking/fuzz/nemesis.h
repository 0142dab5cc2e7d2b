// The nemesis injects faults during a run. At random moments it looks at the cluster and issues
// commands, which the session records. It also ends each lasting fault after some time.
#pragma once

#include <cstdint>
#include <vector>

#include "app/checking/fuzz/plan.h"
#include "app/simulation/session/session.h"
#include "raft/rng.h"

namespace fuzz {

class Nemesis {
 public:
  // The session and the plan must outlive the nemesis.
  Nemesis(session::Session& session, const Plan& plan);

  // Returns the time of its next action.
  sim::Instant next() const;
  // Issues all commands that are due at the session's time. Skips those that are impossible then.
  void act();

 private:
  // A command that is scheduled for later, usually to end a fault.
  struct Due {
    sim::Instant at;
    sim::Command command;
    bool trap = false;  // issue it only if the node's trap is still armed
  };

  void begin_trouble();
  void begin(Trouble trouble);
  void crash();
  void power_cut();
  void last_word();
  void trap();
  void pause();
  void partition();
  void cut();
  void mesh();
  void link();
  void hold();
  void message();
  void duel();
  void change();
  void rot();
  void disk_error();
  void full_disk();

  bool doing(const sim::Command& command) { return session_.act(command).has_value(); }
  // Issues `command` now. If it succeeds, schedules `after` to end the fault.
  void doing(const sim::Command& command, const sim::Command& after);
  void later(const sim::Command& command, sim::Duration in, bool trap = false);
  void finish(const Due& due);
  sim::Duration some_time();
  sim::NodeId any_node();
  sim::NodeId fragile_node();
  sim::NodeId leader_or_any();  // returns the leader half of the time
  std::vector<sim::NodeId> in_some_order();

  session::Session& session_;
  const Plan& plan_;
  raft::Rng rng_;
  sim::Instant next_trouble_;
  std::uint64_t weights_ = 0;
  std::vector<Due> due_;
};

}  // namespace fuzz
