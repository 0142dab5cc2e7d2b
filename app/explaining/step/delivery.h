// Watches one message arrive on a copy of the cluster: the rules that its receiver checks, and its
// reply. A close-up needs no more of an account, and a lesson's page has no room for the rest.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/explaining/explain/trial.h"
#include "app/explaining/step/account.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/decisions/recorder.h"

namespace step {

// A rule, with the receiver's values just before the rule takes effect.
struct SeenRule {
  const RuleInfo* info = nullptr;
  bool answer = false;
  decisions::Seen seen{};
  std::optional<raft::Mistake> mistake{};  // it is switched on, and breaks this rule

  const decisions::Effect& effect() const { return answer ? info->yes : info->no; }
};

class Delivery final : public explain::Trial, private sim::Watchers, private sim::NodeWatcher {
 public:
  // REQUIRES: the message is in flight between two nodes of `before`.
  Delivery(const sim::Cluster& before, const sim::MessageView& message);

  // Also finishes the writes of a snapshot's chunk, because its rules follow them.
  void await_reply();

  // Returns what the receiver has decided by those rules, and its crash or halt. Call it once.
  std::vector<decisions::Decision> take_decisions();
  const std::vector<SeenRule>& rules() const { return rules_; }

 private:
  sim::NodeWatcher& of(raft::NodeId /*node*/) override { return *this; }
  void on_fact(const sim::Fact& fact) override;
  void checked(const raft::RuleCheck& check) override;
  void checked(const kv::RuleCheck& check) override;
  void took(const raft::Ready& /*ready*/, std::uint64_t /*round*/) override { handles_ = false; }
  void finished(std::uint64_t /*round*/) override {}
  void ran(storage::Transaction /*transaction*/) override {}
  template <class Check>
  void add(const Check& check, const raft::MistakeSet& mistakes);

  std::uint64_t id_;
  raft::NodeId to_;
  bool handles_ = false;       // the rules that come now are about this message
  bool stores_chunk_ = false;  // the rules for its snapshot follow once it is on the disk
  std::vector<SeenRule> rules_;
  decisions::Recorder recorder_;
};

}  // namespace step
