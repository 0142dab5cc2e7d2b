// Runs a cluster, and tells the paper's servers (model.h) all that its nodes do.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "tests/paper/model.h"

namespace paper {

// Each function throws the first Complaint.
class Judge : private sim::FactSink {
 public:
  explicit Judge(const sim::ClusterConfig& config);
  Judge(const Judge&) = delete;
  Judge& operator=(const Judge&) = delete;
  ~Judge() override = default;

  // Plays a scenario's commands, `tick`, `until` and `never`. An impossible command does nothing.
  void play(std::string_view lines);
  void act(const sim::Command& command);
  void run_for(sim::Duration time);

  const sim::Cluster& cluster() const { return cluster_; }
  // How many messages of each type it has judged.
  const std::map<std::string, std::uint64_t>& messages() const { return messages_; }
  bool is_owed_replies() const;

 private:
  void on_fact(const sim::Fact& fact) override { facts_.push_back(fact); }
  void step();
  void judge_event(bool is_tick);
  void judge_message(const sim::Fact& fact);
  void judge(const sim::Fact& fact, bool is_tick);

  sim::Cluster cluster_;
  std::vector<Server> servers_;
  std::vector<sim::Fact> facts_;         // of the event
  std::map<std::uint64_t, Rpc> chunks_;  // and their replies, by id. Facts do not have their fields
  std::string_view input_;               // the type of the message that the node is handling
  std::map<std::string, std::uint64_t> messages_;
};

}  // namespace paper
