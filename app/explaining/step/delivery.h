// Watches one message arrive on a copy of the cluster: the rules that its receiver checks, and its
// reply. A close-up needs no more of an account, and a lesson's page has no room for the rest.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/explaining/explain/trial.h"
#include "app/explaining/step/account.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/cluster/watchers.h"

namespace step {

// A rule, with the receiver's values just before the rule takes effect.
struct SeenRule {
  const RuleInfo* info = nullptr;
  bool answer = false;
  std::uint64_t number = 0;                // see raft::Subject and kv::Rule
  std::optional<raft::Mistake> mistake{};  // it is switched on, and breaks this rule
  raft::Term term{};
  raft::Index commit{};
  // The rest is set only for a rule of the core.
  raft::NodeId vote{}, leader{};
  bool leads = false, damaged = false;
  raft::Index last{};
  raft::Term last_term{};
  raft::Term term_there{};  // at the message's index
  raft::Index next{};       // the sender's nextIndex
  analysis::Tally votes{};

  decisions::Effect effect() const { return answer ? info->yes : info->no; }
};

class Delivery final : public explain::Trial, private sim::Watchers, private sim::NodeWatcher {
 public:
  // REQUIRES: the message is in flight between two nodes of `before`.
  Delivery(const sim::Cluster& before, const sim::MessageView& message);

  // Also finishes the writes of a snapshot's chunk, because its rules follow them.
  void await_reply();

  // Returns the receiver's first fact of this kind that the arrival has caused at once, or null.
  const sim::Fact* effect(sim::FactKind kind) const;
  const std::vector<SeenRule>& rules() const { return rules_; }

 private:
  sim::NodeWatcher& of(raft::NodeId /*node*/) override { return *this; }
  void on_fact(const sim::Fact& fact) override;
  void checked(const raft::RuleCheck& check) override;
  void checked(const kv::RuleCheck& check) override;
  void took(const raft::Ready& /*ready*/, std::uint64_t /*round*/) override { handles_ = false; }
  void finished(std::uint64_t /*round*/) override {}
  void ran(storage::Transaction /*transaction*/) override {}
  SeenRule& add(AnyRule rule, bool answer, const raft::MistakeSet& mistakes);

  std::uint64_t id_;
  raft::NodeId from_, to_;
  bool handles_ = false;       // the rules that come now are about this message
  bool stores_chunk_ = false;  // the rules for its snapshot follow once it is on the disk
  std::vector<SeenRule> rules_;
};

}  // namespace step
