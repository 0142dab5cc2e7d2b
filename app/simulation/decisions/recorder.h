// Makes the decisions of one event from the rules that its nodes check and from its facts. Each
// write that a fact shows goes to the latest rule whose row declares it. The recorder remembers
// nothing from one event to the next, so a replay gives the same decisions from any checkpoint.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/decisions/decision.h"

namespace decisions {

class Recorder final : public sim::Watchers, private sim::NodeWatcher {
 public:
  sim::NodeWatcher& of(raft::NodeId /*node*/) override { return *this; }
  void answered(const sim::GivenAnswer& answer) override;

  // Forgets the last event.
  void begin();
  // The event is this command.
  void begin(const sim::Command& command);
  // Call this after a command for which changes_network() is true.
  void compare(const sim::ClusterView& before, const sim::ClusterView& after);
  void on_fact(const sim::Fact& fact);
  // The next decisions handle this message. on_fact() calls this itself for a kReceive.
  void note_arrival(const sim::Fact& fact);
  // `nodes` shows the nodes after the event. It is null for a trace.
  void end(const sim::Position& at, const sim::ClusterView* nodes);

  // The decisions of the event that has ended.
  const Segment& event() const { return event_; }

 private:
  void checked(const raft::RuleCheck& check) override;
  void checked(const kv::RuleCheck& check) override;
  void took(const raft::Ready& /*ready*/, std::uint64_t /*round*/) override {}
  void finished(std::uint64_t /*round*/) override {}
  void ran(storage::Transaction /*transaction*/) override {}

  template <class Check>
  void note_check(const Check& check, const RuleInfo& info, const raft::MistakeSet& mistakes);
  Decision& add(AnyRule rule, bool answer, sim::Endpoint who);
  Decision& add_for(WorldRule rule, const sim::Fact& fact);
  // Returns the latest decision of `who` since the latest arrival that fits, or null.
  template <class Fits>
  Decision* latest_of(sim::Endpoint who, const Fits& fits);
  void note_send(const sim::Fact& fact);
  void note_effects(const sim::Fact& fact);
  void drop_idle_decisions();

  Segment event_;
  // What the event handles now. A node that resumes handles several messages.
  Letter letter_;
  std::uint64_t request_ = 0;
  std::size_t handling_from_ = 0;  // the first decision since that arrival
  std::optional<raft::Mistake> mistake_;
  std::uint64_t first_fact_ = 0;
};

// Returns the decisions of event 0: the options that differ from the defaults, and each node's
// start. `starts` are the nodes' first facts.
Segment boot_decisions(const sim::ClusterView& booted, const std::vector<sim::Fact>& starts);

// --- command_writes.cc
bool changes_network(const sim::Command& command);
WorldRule rule_of(const sim::Command& command);
// Returns the writes that the command itself shows, without cuts and holds.
std::vector<Write> writes_of(const sim::Command& command);
std::vector<Write> network_writes(const sim::ClusterView& before, const sim::ClusterView& after);

// --- fact_writes.cc
// What a fact shows. A fact that shows nothing has no rule.
struct Shown {
  std::optional<WorldRule> rule{};  // it stands in if no rule of a node claims the fact
  std::optional<ValueKind> kind{};  // a rule claims the fact by declaring this write
  bool refuses = false;             // or else by refusing
  std::vector<Write> writes{};
};
Shown shown_by(const sim::Fact& fact);
// Adds the writes that only the node's state after the event shows: such as keys, and what a crash
// leaves. `of_event` are all decisions of its event.
void add_writes_from(const sim::NodeView& node, const std::vector<Decision>& of_event,
                     Decision& decision);

}  // namespace decisions
