// Counts what a run has reached: options, commands, and the rules of the core and the server. A
// clean campaign says nothing about what it has never reached.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "app/simulation/cluster/watchers.h"
#include "app/simulation/decisions/rules.h"
#include "app/simulation/session/session.h"

namespace fuzz {

// Counts by name, such as "option pre-vote", "command crash" or that of counted_name().
using Reached = std::map<std::string, std::uint64_t>;

std::string counted_name(decisions::AnyRule rule);

class ReachCounter : public sim::Watchers, private sim::NodeWatcher {
 public:
  sim::NodeWatcher& of(raft::NodeId /*node*/) override { return *this; }
  // A rule counts each time that its condition holds.
  Reached reached(const session::Session& session) const;

 private:
  void checked(const raft::RuleCheck& check) override { core_[check.rule] += check.answer ? 1 : 0; }
  void checked(const kv::RuleCheck& check) override { server_[check.rule] += check.answer ? 1 : 0; }
  void took(const raft::Ready& /*ready*/, std::uint64_t /*round*/) override {}
  void finished(std::uint64_t /*round*/) override {}
  void ran(storage::Transaction /*transaction*/) override {}

  std::map<raft::Rule, std::uint64_t> core_;
  std::map<kv::Rule, std::uint64_t> server_;
};

// Says why the swarm does not reach what has this name. Empty if it should.
std::string why_out_of_reach(std::string_view name);

}  // namespace fuzz
