// Draws the options, logs and commands of a swarm run. Commands come from the table of the scenario
// language and options from theirs, so a new one joins by itself.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/simulation/scenario/commands.h"
#include "raft/rng.h"

namespace fuzz {

// Returns the rows of the language that are commands of the cluster.
std::vector<const scenario::CommandRow*> cluster_commands();

class Dice {
 public:
  // Chooses the few kinds of commands, and the few options, that this run uses.
  Dice(raft::Rng rng, std::uint64_t nodes);

  raft::Rng& rng() { return rng_; }
  // Returns a time up to `most`. Short times are as likely as long ones: each doubling has the
  // same chance.
  sim::Duration time_up_to(sim::Duration most);

  // Returns logs that a series of leaders can have left behind.
  std::vector<sim::Boot> logs(std::uint64_t nodes);
  // Returns the `set` commands with which the run begins.
  std::vector<sim::SetOption> first_options(const sim::ClusterView& view);
  // Returns a command that is mostly about `focus`. It need not be possible or allowed.
  std::optional<sim::Command> command(const sim::ClusterView& view, sim::NodeId focus);
  // Returns what goes with `command`, and has no end of its own. A disk that is nearly full gets a
  // long write, and perhaps a failing sync.
  std::vector<sim::Command> companions(const sim::Command& command);
  sim::Workload workload(const sim::ClusterView& view);

 private:
  // Returns a number below `forms`, from the few that this run prefers for this `topic`.
  std::uint64_t form(std::uint64_t topic, std::uint64_t forms);
  sim::NodeId node();
  sim::NodeId any_node();
  std::string key() { return "k" + std::to_string(rng_.below(keys_)); }
  std::string filled_word(std::string_view word);
  std::string filled_usage(std::string_view usage);
  std::string option_value(std::string_view expects);
  sim::SetOption option(const sim::OptionValue& of);
  sim::ReadMode read_mode();
  void vary(sim::Request& request);
  sim::Crash crash();
  sim::DiskFault disk_fault();
  sim::Change change();
  sim::Partition partition();
  sim::LinksOnly mesh();
  sim::SetLink link();

  raft::Rng rng_;
  std::uint64_t taste_;  // decides what form() prefers
  std::uint64_t keys_;
  std::uint64_t values_ = 0;                       // how many were written; no two are the same
  std::vector<const scenario::CommandRow*> rows_;  // a row is here as often as its weight says
  std::vector<sim::OptionValue> options_;
  const sim::ClusterView* view_ = nullptr;  // valid during a public call
  sim::NodeId focus_;
  sim::NodeId victim_;  // the node on which odd options and faults pile up
  std::uint64_t victims_in_four_;
  bool outdates_;  // the victim misses the changes of members
};

}  // namespace fuzz
