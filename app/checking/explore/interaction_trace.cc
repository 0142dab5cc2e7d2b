#include "app/checking/explore/interaction_trace.h"

#include <map>
#include <memory>
#include <utility>

#include "app/checking/interact/environment.h"
#include "app/checking/interact/run.h"
#include "app/checking/readers/trace_write.h"
#include "app/simulation/cluster/fact.h"

namespace explore {
namespace {

sim::Fact new_fact(sim::FactKind kind, raft::NodeId node) {
  sim::Fact fact;
  fact.kind = kind;
  fact.node = node;
  return fact;
}

class Recorder : public interact::Witness {
 public:
  std::string take() && { return std::move(text_); }
  void next_command() { at_.millis += 1000; }

  void began(const raft::RawNode& core, bool again) override {
    sim::Fact fact = new_fact(again ? sim::FactKind::kRestart : sim::FactKind::kStart, core.id());
    fact.base = raft::previous_index(core.first_index());
    fact.config = core.status().config;
    for (raft::Index i = core.first_index(); i <= core.last_index(); i = raft::next_index(i))
      fact.entries.push_back(core.entry(i));
    write(std::move(fact), &core);
  }

  void crashed(raft::NodeId node) override {
    write(new_fact(sim::FactKind::kCrash, node), nullptr);
  }

  void decided(raft::NodeId node, const raft::RawNode* core, const raft::Event& event) override {
    if (core == nullptr) return;  // began() reports the initial state
    sim::Fact fact = sim::core_fact(node, event);
    if (fact.kind == sim::FactKind::kAppend) {
      for (raft::Index i = event.index; i <= event.other_index; i = raft::next_index(i))
        fact.entries.push_back(core->entry(i));
    }
    if (fact.kind == sim::FactKind::kConfig) fact.config = core->status().config;
    // stored() reports finished writes, so skip the core's own event.
    if (fact.kind != sim::FactKind::kDurable) write(std::move(fact), core);
  }

  void stored(raft::NodeId node, const raft::HardState& state, raft::Index last) override {
    sim::Fact fact = new_fact(sim::FactKind::kDurable, node);
    fact.core.index = last;
    fact.durable_term = state.term;
    fact.durable_vote = state.vote;
    write(std::move(fact), nullptr);
  }

  void applied(raft::NodeId node, const std::vector<raft::EntryPtr>& entries) override {
    sim::Fact fact = new_fact(sim::FactKind::kApply, node);
    fact.entries = entries;
    fact.core.index = entries.back()->index;
    last_[node].applied = entries.back()->index;
    write(std::move(fact), nullptr);
  }

  void sent(const interact::Envelope& envelope) override {
    message(sim::FactKind::kSend, envelope, envelope.message.from);
  }
  void arrived(const interact::Envelope& envelope, bool lost) override {
    message(lost ? sim::FactKind::kDrop : sim::FactKind::kReceive, envelope, envelope.message.to);
  }

 private:
  void message(sim::FactKind kind, const interact::Envelope& envelope, raft::NodeId node) {
    sim::Fact fact = new_fact(kind, node);
    fact.message = envelope.number;
    fact.message_type = raft::scenario_name(envelope.message.type);
    fact.from.node = envelope.message.from;
    fact.to.node = envelope.message.to;
    fact.content = std::make_shared<const raft::Message>(envelope.message);
    write(std::move(fact), nullptr);
  }

  void write(sim::Fact fact, const raft::RawNode* core) {
    fact.id = ++facts_;
    fact.event = facts_;
    fact.at = at_;
    sim::Fact& last = last_[fact.node];
    if (core != nullptr) {
      last.term = core->term();
      last.role = core->role();
      last.vote = core->vote();
      last.commit = core->commit();
      last.last = core->last_index();
    }
    fact.term = last.term;
    fact.role = last.role;
    fact.vote = last.vote;
    fact.commit = last.commit;
    fact.applied = last.applied;
    fact.last = last.last;
    text_ += check::write_trace(fact) + "\n";
  }

  std::string text_;
  sim::Instant at_;
  std::uint64_t facts_ = 0;
  std::map<raft::NodeId, sim::Fact> last_;  // the last known state of each node
};

}  // namespace

Result<std::string> interaction_trace(std::string_view text) {
  Recorder recorder;
  RAFT_TRY(interact::run(
      text, [&recorder](std::string_view) { recorder.next_command(); }, &recorder));
  return std::move(recorder).take();
}

}  // namespace explore
