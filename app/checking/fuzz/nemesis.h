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

  // Runs the session with faults until `end`. Returns false if a property was violated.
  bool run_until(sim::Instant end);

  // The kinds of fault, from which a plan chooses.
  void crash();      // one node crashes and restarts
  void power_cut();  // all nodes crash at once
  void last_word();  // a node crashes while its messages or their replies are in flight
  void trap();       // a node crashes at a critical point, such as before a sync
  void pause();
  void partition();  // the nodes are split into groups, or one node is isolated
  void cut();        // one link is cut, often in one direction
  void mesh();       // only a star or a line of links remains
  void link();       // one link is slow, or loses or duplicates messages
  void hold();       // the messages on a link are held back and arrive late
  void message();    // one message is dropped, duplicated, delayed or delivered early
  void duel();       // the election timers of up to three nodes expire together
  void campaign() { issue(sim::Campaign{any_node()}); }
  void transfer() { issue(sim::Transfer{any_node()}); }
  void forget() { issue(sim::ForgetLeader{any_node()}); }
  void compact() { issue(sim::Compact{session_.view().leader}); }
  void read_index();
  void clock();       // a clock is fast or slow
  void disk_error();  // a write, sync or read fails
  void full_disk();
  void rot();         // stored data is damaged, only on a node in Plan::fragile
  void misdirect();   // a write goes to the wrong place, only on a node in Plan::fragile
  void slow_apply();  // a state machine changes its speed, and its node may be told to lead
  void change();      // the members change

 private:
  // A command that is scheduled for later, usually to end a fault.
  struct Due {
    sim::Instant at;
    sim::Command command;
    bool trap = false;  // issue the command only if the node has not reached its crash point
  };

  // Issues all commands that are due at the session's time. Skips those that are impossible then.
  void act();
  void begin_trouble();
  bool issue(const sim::Command& command) { return session_.act(command).has_value(); }
  // Issues `command` now. If it succeeds, schedules `after` to end the fault.
  void issue(const sim::Command& command, const sim::Command& after);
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
